// Who signs a letter of the province: the Chief of the Provincial Office under a recorded delegation, or else the governor.
import type {Deps, Office, Reader} from '#core'
import {findHistoricalActor} from '#services/accounts'
import {type Day, isSameName} from '#thai'
import {loadOfficeNames, withPersonNameOnDate} from './office-names.ts'
import {listEligibleSigners} from './paper-signers.ts'
import {blankNameLine, buildSignatureBlockLines, formatOfficePosition} from './signature.ts'
import {pickLikelySigner} from './signers.ts'

/**
 * The details of a letter that determine who may sign it. `unitId` is the province, and `matter` the document type.
 * Without a document type, a delegate may sign only if their delegation covers all types.
 */
type Letter = {unitId: string; day: Day; matter?: string}

type SignerDeps = Pick<Deps, 'abilityOf' | 'modules' | 'clock'>

const listLetterSigners = (deps: SignerDeps, db: Reader, office: Office, {unitId, day}: Letter) =>
  listEligibleSigners(deps, db, {office, unitId, matter: '', amount: null, proposedBy: null}, day)

/**
 * Finds a person in the position `office` to whom the governor has delegated the signing of this letter. Returns that
 * person's name and signature block, or null.
 */
export async function findDelegatedLetterSignature(deps: Deps, db: Reader, office: Office, letter: Letter) {
  const {unitId, day, matter = ''} = letter
  for (const holder of await listLetterSigners(deps, db, office, letter)) {
    const actor = holder.accountId ? await findHistoricalActor(db, holder.accountId, day) : null
    const mandate = actor?.mandates
      .filter((each) => each.kind === 'delegated' && each.office === 'governor')
      .find(({agencyIds, matters}) => agencyIds.includes(unitId) && (matters?.includes(matter) ?? true))
    if (!mandate) continue
    const {name} = await withPersonNameOnDate(deps, db, holder, day)
    return {
      signerName: name,
      signature: buildSignatureBlockLines(name, 'governor', mandate, await loadOfficeNames(deps, db, unitId)),
    }
  }
  return null
}

/** Returns the signer's name, if it is known, and the lines under the signature. */
export async function loadLetterSignatureBlock(deps: Deps, db: Reader, letter: Letter) {
  const delegated = await findDelegatedLetterSignature(deps, db, 'head-of-office', letter)
  if (delegated) return delegated
  const names = await loadOfficeNames(deps, db, letter.unitId)
  const signer = pickLikelySigner(await listLetterSigners(deps, db, 'governor', letter))
  if (!signer) return {signerName: null, signature: [blankNameLine, formatOfficePosition('governor', names)]}
  const {name} = await withPersonNameOnDate(deps, db, signer, letter.day)
  return {signerName: name, signature: buildSignatureBlockLines(name, 'governor', signer.mandate, names)}
}

/**
 * Returns the job title to print under a signature for which only the signer's name was stored. The name is looked up
 * among the holders of the positions in `offices`. The result is empty if there is no match.
 */
export async function findSignerTitleLines(
  deps: SignerDeps,
  db: Reader,
  name: string,
  offices: Office[],
  letter: Letter,
) {
  for (const office of new Set(offices))
    for (const holder of await listLetterSigners(deps, db, office, letter)) {
      if (
        !isSameName(holder.name, name) &&
        !isSameName((await withPersonNameOnDate(deps, db, holder, letter.day)).name, name)
      )
        continue
      const names = await loadOfficeNames(deps, db, letter.unitId, letter.day)
      return buildSignatureBlockLines(name, office, holder.mandate, names).slice(1)
    }
  return []
}
