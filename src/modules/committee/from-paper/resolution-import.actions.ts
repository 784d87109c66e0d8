// Imports outstanding resolutions from a spreadsheet, either all rows or none. A meeting that is not recorded yet is
// added as a meeting from paper.

import type {Caller, Deps, Tx} from '#core'
import {invalidField} from '#lib'
import {
  type ImportHandler,
  type ImportParameters,
  listDifferingFields,
  type RowCheckResult,
  readAllRowsOrReject,
} from '#services/imports'
import {rowSchema} from '#web'
import {zodErrorToFieldErrors} from '#web/fields'
import {listAllAgendaItems} from '../agenda/agenda-item.store.ts'
import {assignTaskToOwners} from '../assignment/assignment.actions.ts'
import {isOwnerKnownUnitOrOfficial} from '../assignment/assignment.ts'
import {createTaskOwnersResolver, isSameOwner, type TaskOwnersResolver} from '../assignment/owner.ts'
import {lockEditableCommittee} from '../committee/committee.actions.ts'
import {committees} from '../committee/committee.store.ts'
import {findMeetingByNumber, meetings} from '../meeting/meeting.store.ts'
import {isMeetingFromPaper, meetingYearOf} from '../meeting/meeting.ts'
import {resolutionTasksPath} from '../register/register.ts'
import {findAgendaItemResolution, listResolutionTasks} from '../resolution/resolution.store.ts'
import type {CommitteeTable, MeetingTable} from '../tables.ts'
import {addPastMeeting} from './past-meeting.actions.ts'
import {addResolutionFromPaper} from './past-resolution.actions.ts'
import {
  type ResolutionRow,
  resolutionImportFormat,
  resolutionImportPath,
  resolutionRowFields,
  validateResolutionRow,
} from './resolution-import.ts'

const resolutionRow = rowSchema(resolutionRowFields, validateResolutionRow)

const unrecordedMeetingDetails = {startsAt: '', place: null, signer: null, scans: [], secret: false}

/**
 * Finds and locks the meeting that an imported row names, or adds it as a meeting from paper.
 * @throws Refusal invalid at `number` or `doneOn`
 */
async function findOrAddMeeting(
  tx: Tx,
  deps: Deps,
  committee: CommitteeTable,
  row: ResolutionRow,
): Promise<MeetingTable> {
  const {doneOn} = row
  const number = Number.parseInt(row.number, 10)
  const known = await findMeetingByNumber(tx.db, committee.id, meetingYearOf(doneOn), number)
  if (!known) return addPastMeeting(tx, deps, committee, {...unrecordedMeetingDetails, number, doneOn})
  const meeting = await meetings.lockForUpdate(tx, known.id, 'edit', null)
  if (!isMeetingFromPaper(meeting)) throw invalidField('number', 'pastMeeting.problem.notFromPaper')
  if (meeting.heldOn !== doneOn) throw invalidField('doneOn', 'pastMeeting.problem.otherDay', {day: meeting.heldOn})
  return meeting
}

/**
 * Imports one row as a task of a resolution. Rows with the same title and wording belong to one resolution.
 * @returns the ID of the resolution
 * @throws Refusal invalid
 */
async function addRow(
  tx: Tx,
  meeting: MeetingTable,
  row: ResolutionRow,
  findOwners: TaskOwnersResolver,
): Promise<RowCheckResult<string>> {
  const {title, text, dueOn} = row
  const {owners, problems} = await findOwners(row.who)
  const what = row.what ?? text
  const item = (await listAllAgendaItems(tx.db, meeting.id)).find(
    (each) => each.title === title && each.resolution === text,
  )
  const known = item && (await findAgendaItemResolution(tx.db, tx.ability, item.id))
  const {id, itemId} = known ?? (await addResolutionFromPaper(tx, meeting, {title, text, who: null, dueOn: null}))
  const rows = (await listResolutionTasks(tx.db, id)).filter((task) => task.what === what)
  const rowsOfOwners = owners.map((owner) => rows.find((task) => task.who === row.who || isSameOwner(task, owner)))
  const [stored] = rowsOfOwners
  if (stored && rowsOfOwners.every(Boolean)) return {known: listDifferingFields({dueOn}, stored)}
  const {committeeId, unitId} = meeting
  await assignTaskToOwners(tx, {resolutionId: id, committeeId, unitId, itemId, what, dueOn}, owners)
  const name = owners.flatMap((owner) => (isOwnerKnownUnitOrOfficial(owner) ? [] : owner.who)).join(', ')
  if (name === '') return {data: id}
  return {data: id, outside: problems[0]?.message ?? {key: 'pastMeeting.problem.noOwner', values: {name}}}
}

/**
 * Builds the handler that imports a committee's outstanding resolutions from a spreadsheet.
 * @throws Refusal not-found, forbidden
 */
export async function buildResolutionsImport(
  deps: Deps,
  {ability}: Caller,
  about: ImportParameters,
): Promise<ImportHandler> {
  const {id, unitId} = await committees.require(deps.db, ability, String(about.committee), 'edit')
  return {
    office: {area: 'committee', unitId},
    from: {label: 'pastMeeting.form.import.title', href: resolutionImportPath(id)},
    form: resolutionImportFormat,
    atOnce: true,
    async take(tx, _, table) {
      const committee = await lockEditableCommittee(tx, id)
      const findOwners = await createTaskOwnersResolver(tx.db, unitId)
      const ids = await readAllRowsOrReject(table, resolutionImportFormat.columns, async (values) => {
        const {data: row, error} = resolutionRow.safeParse(values)
        if (!row) return {problems: zodErrorToFieldErrors(error)}
        return addRow(tx, await findOrAddMeeting(tx, deps, committee, row), row, findOwners)
      })
      const values = {resolutions: new Set(ids).size, tasks: ids.length}
      return {location: resolutionTasksPath, flash: {key: 'pastMeeting.form.import.said', values}}
    },
  }
}
