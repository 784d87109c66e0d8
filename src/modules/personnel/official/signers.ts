// Looks up officials in order to check who signed a document, when a user enters a signature that was made on paper.
import type {Actor, Deps, Reader, Tx} from '#core'
import {findOfficeHolderOn, isSamePerson, recordSignature} from '#services/signatures'
import type {Day} from '#thai'
import {loadOfficialNames} from './official-records.store.ts'

export const listOfficialIdsAndNames = async (db: Reader, ids: string[]) =>
  [...(await loadOfficialNames(db, ids))].map(([officialId, name]) => ({officialId, name}))

/**
 * Whether a personnel file is the user's own. An account that is not linked to an official is matched by name, because
 * permissions only know the linked file.
 */
export const isOwnPersonnelFile = async (
  {db, actor}: {db: Reader; actor: Actor},
  officialId: string,
): Promise<boolean> =>
  actor.officialId === null
    ? (await listOfficialIdsAndNames(db, [officialId])).some((each) => isSamePerson(each, actor))
    : actor.officialId === officialId

/** A form about an official that a superior signs. `superiorId` is null if the superior is the governor. */
type Form = {id: string; unitId: string; officialId: string; superiorId: string | null}

/**
 * Records the superior's signature on a paper form. The form already identifies the superior, so the user does not
 * enter a signer.
 */
export async function recordSuperiorSignature(tx: Tx, deps: Deps, act: string, form: Form, doneOn: Day): Promise<void> {
  const {id, unitId, officialId, superiorId} = form
  const [superior] = superiorId ? await listOfficialIdsAndNames(tx.db, [superiorId]) : []
  const governor = superiorId ? undefined : await findOfficeHolderOn(deps, tx.db, 'governor', unitId, doneOn)
  const holder = governor ? {...governor, office: 'governor' as const} : superior && {...superior, id: superiorId}
  const power = {holders: async () => [], concerned: await listOfficialIdsAndNames(tx.db, [officialId])}
  const paper = {doneOn, signer: holder?.name ?? null, paperNumber: null}
  await recordSignature(tx, deps, act, {subjectId: id, unitId}, paper, {power, holder})
}
