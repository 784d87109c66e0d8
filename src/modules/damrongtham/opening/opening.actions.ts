import type {Caller, Deps, Tx} from '#core'
import type {ImportTableDefinition} from '#lib/tables'
import {buildUnitColumnAllowedValues, loadImportUnits, lockProvince} from '#modules/personnel'
import {countRowNotes, type ImportHandler, listDifferingFields, readAllRowsOrReject} from '#services/imports'
import {logBackdatedActionForAuditors} from '#services/late-entries'
import {readSetting} from '#services/settings'
import {buildNormalisedSearchText, fiscalYearOf} from '#thai'
import {zodErrorToFieldErrors} from '#web/fields'
import {buildPetitioner, validatePetitioner} from '../entry/entry.ts'
import {recordReferralEntry} from '../link/entry.actions.ts'
import {recordImportedReferral} from '../link/from-paper.actions.ts'
import {listRecipientAgencies, resolveReferralRecipient} from '../link/letter.ts'
import {listReferralsByOriginalMatter} from '../link/link.store.ts'
import {parseMatterNumber} from '../list/list.ts'
import {addMatterNote, createMatter} from '../matter/matter.actions.ts'
import {isMatterNumberTaken, matters} from '../matter/matter.store.ts'
import {centreHomePath, matterNatures} from '../matter/matter.ts'
import {buildPetitionerIndexes} from '../matter/petitioner.ts'
import {petitionerNotifications} from '../notification/notification.store.ts'
import {translateToThai} from '../notification/notification.ts'
import {type CentreLists, loadCentreOptionLists} from '../option-lists.ts'
import {listImportMatchCandidates} from '../outside/outside.store.ts'
import {requireEditableProvince} from '../outside/outside.ts'
import {findRowDistrict, maxMatterImportRows} from '../outside/outside-form.ts'
import {
  buildOpenMatterImportColumns,
  type OpenMatterRow,
  openMatterRowSchema,
  openMattersImportPath,
  validateOpenMatterRow,
} from './opening.ts'

type Office = {unitId: string; lists: CentreLists; agencies: Awaited<ReturnType<typeof listRecipientAgencies>>}

/**
 * Builds the workbook import for the matters that were open when the office started using Mukda.
 * @throws Refusal not-found
 */
export async function buildOpenMattersImport(
  deps: Deps,
  {ability}: Caller,
): Promise<ImportHandler & {form: ImportTableDefinition}> {
  const today = deps.clock.today()
  const unitId = requireEditableProvince(ability)
  const lists = await loadCentreOptionLists(deps.db, today)
  const agencies = await listRecipientAgencies(deps.db, unitId, today)
  const units = (await loadImportUnits(deps.db)).filter((unit) => agencies.some(({id}) => id === unit.id))
  const columns = buildOpenMatterImportColumns(lists, buildUnitColumnAllowedValues(units).unit)
  async function read(tx: Tx, values: object, known: Map<string, string>) {
    const {data: row, error} = openMatterRowSchema.safeParse(values)
    if (!row) return {problems: zodErrorToFieldErrors(error)}
    const problems = [
      ...validateOpenMatterRow(row, lists, today),
      ...resolveReferralRecipient(agencies, row).problems,
      ...validatePetitioner(readRowPetitioner(row)),
    ]
    const id = known.get(duplicateKey({...row, ...buildPetitionerIndexes(deps.keys, row)}))
    return id ? {known: await listChangedFields(tx, row, id), problems} : {data: row, problems}
  }
  return {
    office: {area: 'damrongtham', unitId},
    from: {label: 'openMatters.title', href: openMattersImportPath},
    form: {name: 'open-matters', maxRows: maxMatterImportRows, columns},
    atOnce: true,
    async take(tx, _, table) {
      await lockProvince(tx.db, unitId)
      const days = table.rows.map(({values}) => values.receivedOn || today)
      const like = await listImportMatchCandidates(tx.db, {unitId, systemName: ''}, days, [])
      const known = new Map(like.map((each) => [duplicateKey(each), each.id]))
      const rows = await readAllRowsOrReject(table, columns, (values) => read(tx, values, known))
      const counts = await addRows(tx, deps, {unitId, lists, agencies}, rows)
      return {
        location: centreHomePath,
        flash: {key: 'openMatters.said', values: {...counts, known: countRowNotes(table.reading, 'known', 'differs')}},
      }
    },
  }
}

const readRowPetitioner = ({name, phone, address, petitionerKind}: OpenMatterRow) => ({
  ...{name, phone, address, email: null, mayShare: false},
  petitionerKind: petitionerKind ?? 'person',
  // An imported petitioner has no receipt code, so the public page cannot be the reply channel.
  replyWay: phone || address ? null : ('none' as const),
})

const duplicateKey = ({receivedOn, title, nameIndex}: {receivedOn: string; title: string; nameIndex: string | null}) =>
  `${receivedOn} ${nameIndex} ${buildNormalisedSearchText(title)}`

/**
 * Lists the fields in which an imported row differs from the stored matter. Petitioner details, and matters that the
 * uploader may not read, are never compared. Otherwise a user could upload a guessed value and learn whether it is
 * correct.
 */
async function listChangedFields({db, ability}: Tx, row: OpenMatterRow, id: string): Promise<string[]> {
  const matter = await matters.one(db, ability, id)
  if (!matter) return []
  const links = await listReferralsByOriginalMatter(db, id)
  const {letter, sentOn, agencyId, agencyName, reportedOn} =
    links.find((each) => each.letter === row.letter) ?? links[0] ?? {}
  return listDifferingFields(row, {...matter, letter, sentOn, agencyId, outside: agencyName, answeredOn: reportedOn})
}

async function addRows(tx: Tx, deps: Deps, office: Office, fresh: OpenMatterRow[]) {
  const {unitId} = office
  // Rows that keep their own number are imported first, so that no other row is given that number.
  const unnumbered: OpenMatterRow[] = []
  for (const row of fresh.toSorted((one, other) => one.receivedOn.localeCompare(other.receivedOn))) {
    const own = parseMatterNumber(row.reference ?? '')
    const fits = own?.number && own.fiscalYear === fiscalYearOf(row.receivedOn)
    if (fits && !(await isMatterNumberTaken(tx.db, {unitId, ...own}))) await addRow(tx, deps, office, row, own.number)
    else unnumbered.push(row)
  }
  for (const row of unnumbered) await addRow(tx, deps, office, row)
  return {added: fresh.length, numbered: unnumbered.length}
}

async function addRow(tx: Tx, deps: Deps, {unitId, lists, agencies}: Office, row: OpenMatterRow, number?: number) {
  const {reference, receivedOn, title, topic, subdistrict, toldOn, sentOn, letter, answeredOn} = row
  const {identity, columns} = buildPetitioner(readRowPetitioner(row))
  // Some topics may be HR's responsibility. A matter on such a topic still needs triage, unless it was already referred
  // to an agency. Until triage, only the Damrongtham complaints centre can see it.
  const isSorted = sentOn !== null || !(await readSetting(tx.db, 'centre.hrTopics', tx.today)).includes(topic ?? '')
  const entry = {
    ...{unitId, receivedOn, title, topic, subdistrict, toldOn, urgent: 0, ...columns, ...(number && {number})},
    what: row.what ?? title,
    channel: row.channel ?? translateToThai('openMatters.channel'),
    nature: matterNatures.find((nature) => nature === row.nature) ?? 'complaint',
    district: row.district ?? findRowDistrict(row, lists) ?? null,
    centreOnly: isSorted ? null : 1,
  }
  const {matter} = await createMatter(tx, deps, entry, {identity})
  const on = {subjectId: matter.id, unitId}
  await logBackdatedActionForAuditors(tx, deps, 'matter-received', on, receivedOn)
  const origin = reference
    ? translateToThai('openMatters.noteWithNumber', {reference})
    : translateToThai('openMatters.channel')
  await addMatterNote(tx, deps, matter, {kind: isSorted ? 'sorted' : 'note', words: origin})
  if (isSorted) await matters.change(tx, matter, {state: 'ours'}, 'sorted')
  if (toldOn) {
    const noteId = await addMatterNote(tx, deps, matter, {
      kind: 'told',
      onDay: toldOn,
      words: translateToThai('openMatters.toldBefore'),
    })
    await petitionerNotifications.add(
      tx,
      {matterId: matter.id, noteId, what: 'progress', way: 'unknown', onDay: toldOn, stands: 0},
      'told',
      {unitId},
    )
    await logBackdatedActionForAuditors(tx, deps, 'petitioner-told', on, toldOn)
  }
  const {body} = resolveReferralRecipient(agencies, row)
  if (!body || !sentOn || !letter) return
  const id = await recordImportedReferral(tx, deps, matter, {...body, sentOn, letter})
  if (!answeredOn) return
  const answer = {onDay: answeredOn, words: row.answer, agencyId: null, outside: null, dueOn: null}
  await recordReferralEntry(tx, deps, {id, name: 'answer', version: null}, answer)
  await logBackdatedActionForAuditors(tx, deps, 'link-answered', {subjectId: id, unitId}, answeredOn)
}
