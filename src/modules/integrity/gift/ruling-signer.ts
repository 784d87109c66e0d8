// Finds who signs the ruling on a gift.
import type {Deps, Reader} from '#core'
import {loadDocumentSigning, pickDocumentSigner} from '#services/documents'
import {isSamePerson} from '#services/signatures'
import {giftById} from './gift.store.ts'
import {giftReportWordingKey} from './gift.ts'
import type {GiftTable} from './tables.ts'

type SignerDeps = Pick<Deps, 'abilityOf' | 'modules' | 'clock'>

/** No delegation can be limited to the rulings on gifts, so only a delegation of all matters covers them. */
export const rulingMatter = 'gift-ruled'

/** Loads who may rule on a gift. Nobody in the province rules on the governor's gift, and nobody on their own. */
export async function loadRulingSigning(deps: SignerDeps, db: Reader, gift: GiftTable) {
  if (gift.ofGovernor) return undefined
  const {unitId, reporter: name, accountId, officialId} = gift
  return loadDocumentSigning(deps, db, {
    unitId,
    matter: rulingMatter,
    isBarred: (signer) => isSamePerson(signer, {name, accountId, officialId}),
  })
}

/** Finds whom the printed report of a gift names under the ruling. */
export async function findRulingSignerName(deps: SignerDeps, db: Reader, id: string) {
  const signing = await loadRulingSigning(deps, db, await giftById(db, id))
  return signing && (await pickDocumentSigner(db, {kind: giftReportWordingKey, subjectId: id}, signing, true)).name
}
