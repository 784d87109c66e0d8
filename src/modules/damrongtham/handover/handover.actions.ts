import type {Deps, Reader, Tx} from '#core'
import {conflict, invalid} from '#lib'
import {
  chainOfCommandRoles,
  complaintCategories,
  createDocketFromHandover,
  type HandedOverMatter,
} from '#modules/integrity'
import {filesOfRecord, filesOfRecords, readFilesAsUploads, removeFile} from '#services/files'
import {type Day, formatDay} from '#thai'
import {field, type VersionedInput} from '#web'
import {isConfirmedAccessExclusion} from '../concern/concern.actions.ts'
import {listMatterAccessExclusions} from '../concern/concern.store.ts'
import {findDispute} from '../consumer/consumer.store.ts'
import {matterActionDateField} from '../desk/matter-form.ts'
import {listSiteVisits, siteVisits} from '../field/visit.store.ts'
import {describeVisit} from '../field/visit.ts'
import {eraseLetterContent, listLetterOwnerRecordIds, listSignedLetterOriginals} from '../letters/letters.store.ts'
import {listMatterReferrals, listReferralEntries} from '../link/link.store.ts'
import {formatMatterLocation} from '../matter/matter.page.ts'
import {listMatterNotes, loadPetitioner, matterNotes, matters, petitioners} from '../matter/matter.store.ts'
import {getPetitionerResponseTimeline, matterNumber} from '../matter/matter.ts'
import {decryptPetitionerIdentity, emptyIdentityColumns, petitionerSubject} from '../matter/petitioner.ts'
import type {MatterTable} from '../matter/tables.ts'
import {findMatterOuting, outingMatters} from '../mobile/outing.store.ts'
import {
  listJoinedMatters,
  listPetitionerNotifications,
  petitionerNotifications,
} from '../notification/notification.store.ts'
import {translateToThai} from '../notification/notification.ts'
import {listMatterFiles} from '../redaction/redaction.actions.ts'
import {validateMatterActionDate} from '../report/timeline.store.ts'
import {handovers} from './handover.store.ts'
import {canHandOverMatter} from './handover.ts'

export const handoverFields = {
  against: field.textarea(1000, {label: 'handover.against', help: 'handover.againstHelp', rows: 2}),
  category: field.radios(complaintCategories, 'docket.category', {label: 'docket.field.category'}),
  named: field.checkboxes(chainOfCommandRoles, 'docket.desk', {
    label: 'intake.field.named',
    help: 'intake.help.named',
    optional: true,
  }),
  handedOn: matterActionDateField('matter.field.handedOn'),
}
type HandoverInput = Omit<VersionedInput<typeof handoverFields>, 'handedOn'> & {handedOn?: Day | null}

const erasedMatterColumns = {
  state: 'handed-over',
  title: '',
  what: '',
  searchText: '',
  nature: 'complaint',
  topic: null,
  importance: null,
  urgent: 0,
  district: null,
  subdistrict: null,
  spot: null,
  petitionerKind: 'secret',
  replyWay: 'none',
  mayShare: 0,
  agencyId: null,
  joinedToId: null,
  aboutId: null,
} as const

/**
 * Hands a matter, and the matters joined to it, over to HR as a new docket, and erases their content at the centre.
 * @throws Refusal not-found; forbidden; conflict
 */
export async function handOverMatter(
  tx: Tx,
  deps: Deps,
  id: string,
  {version, ...input}: HandoverInput,
): Promise<void> {
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  if (!canHandOverMatter(matter)) throw conflict('handover.problem.notNow')
  const all = [await loadHandoverContent(tx, deps, matter)]
  for (const joined of await listJoinedMatters(tx.db, id))
    all.push(await loadHandoverContent(tx, deps, await matters.locked(tx, joined.id, null)))
  const handedOn = input.handedOn ?? tx.today
  for (const {row} of all) {
    const problems = await validateMatterActionDate(tx, row, 'handedOn', handedOn)
    if (problems.length > 0) throw invalid(problems)
  }
  const bars = (await listMatterAccessExclusions(tx.db, id)).filter(isConfirmedAccessExclusion)
  const people = bars.filter(({accountId, officialId}) => (accountId ?? officialId) !== null)
  const {docketId, complainantIds} = await createDocketFromHandover(tx, deps, {
    ...input,
    handedOn,
    named: chainOfCommandRoles.filter((desk) => input.named.includes(desk) || bars.some(({post}) => post === desk)),
    barred: [...new Map(people.map((bar) => [bar.accountId ?? bar.officialId, bar])).values()],
    unitId: matter.unitId,
    number: matterNumber(matter),
    centreOn: getPetitionerResponseTimeline(matter).from,
    toldOn: getPetitionerResponseTimeline(matter).toldOn,
    matters: all.map(({handed}) => handed) as [HandedOverMatter],
  })
  for (const [at, {row, petitioner, written, files}] of all.entries()) {
    await eraseLetterContent(tx.db, await listLetterOwnerRecordIds(tx.db, row.id))
    for (const file of files) await removeFile(tx, file.id)
    // Delete the records of the notifications sent to the petitioner. The archived letters themselves remain until the
    // petition is destroyed, but no page shows them.
    for (const telling of await listPetitionerNotifications(tx.db, [row.id]))
      await petitionerNotifications.remove(tx, telling, 'emptied')
    for (const note of written) await matterNotes.remove(tx, note, 'emptied')
    for (const visit of await listSiteVisits(tx.db, row.id)) await siteVisits.remove(tx, visit, 'emptied')
    const outing = await findMatterOuting(tx.db, row.id)
    if (outing) await outingMatters.remove(tx, outing, 'emptied')
    await petitioners.update(tx, petitioner, emptyIdentityColumns)
    const handover = {docketId, complainantId: complainantIds[at] ?? null, handedOn, toldOn: row.toldOn}
    await handovers.insert(tx, {matterId: row.id, ...handover})
    await matters.update(tx, row, erasedMatterColumns)
    matters.tell(tx, row, 'handed-over', {after: {handedOn}})
  }
}

async function loadHandoverContent({db}: Tx, {keys}: Deps, row: MatterTable) {
  const petitioner = await loadPetitioner(db, row.id)
  const written = (await listMatterNotes(db, row.id)).reverse()
  const files = await listMatterFiles(db, row.id)
  const originals = await listSignedLetterOriginals(db, await listLetterOwnerRecordIds(db, row.id))
  const originalIds = [...new Set(originals.map(({subjectId}) => subjectId))]
  const scans = await filesOfRecords(db, 'IssuedPaper', originalIds)
  const sealed = [...(await filesOfRecord(db, petitionerSubject, row.id)), ...scans]
  const identity = decryptPetitionerIdentity(keys, petitioner)
  const handed: HandedOverMatter = {
    title: row.title,
    what: row.what,
    whenWhere: formatMatterLocation(row) || null,
    added: written.flatMap(({kind, words: text}) => (kind === 'added' ? text : [])),
    noted: written
      .filter(({kind}) => kind !== 'added')
      .map(({kind, onDay, words: text}) => {
        const values = {kind: translateToThai(`matter.kind.${kind}`), day: formatDay(onDay, 'th', 'short')}
        return `${translateToThai('handover.noted', values)}\n${text}`
      })
      .concat((await listSiteVisits(db, row.id)).map(describeVisit), await collectRelatedTexts(db, row.id)),
    identity: identity && {...identity, nationalId: null},
    wantsSecrecy: row.petitionerKind === 'secret',
    receiptHash: petitioner.receiptHash,
    files: readFilesAsUploads({db, keys}, files),
    sealedFiles: readFilesAsUploads({db, keys}, sealed),
  }
  return {row, petitioner, written, files: [...files, ...sealed], handed}
}

/**
 * Collects a matter's agency replies and any consumer dispute details as plain text, to be copied into HR's docket. The
 * original records can no longer be read once the matter is handed over to HR.
 */
async function collectRelatedTexts(db: Reader, id: string): Promise<string[]> {
  const texts: string[] = []
  for (const link of await listMatterReferrals(db, id))
    for (const {kind, onDay, words: text} of (await listReferralEntries(db, [link.id])).reverse())
      if (['progress', 'answer', 'not-ours'].includes(kind))
        texts.push(
          `${link.agencyName} · ${translateToThai(`link.kind.${kind}`)} · ${formatDay(onDay, 'th', 'short')}\n${text}`,
        )
  const dispute = await findDispute(db, id)
  const sheet = (['firmName', 'goods', 'damage', 'wish', 'evidence'] as const).flatMap((name) =>
    dispute?.[name] ? `${translateToThai(`consumer.field.${name}`)}: ${dispute[name]}` : [],
  )
  return [...texts, ...(dispute ? [sheet.join('\n')] : [])]
}
