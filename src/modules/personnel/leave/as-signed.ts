// The parts of a printed leave form that are derived from other records. They are stored as a snapshot when the leave
// is decided.

import type {Deps, Reader} from '#core'
import {type AssertSchemaAccepts, createImmutableJsonReader} from '#lib'
import {type DocumentSigner, loadDocumentSigning} from '#services/documents'
import {isSamePerson} from '#services/signatures'
import {bangkokDay, type Calendar, type Day, fiscalYearOf, formatDay, formatNumber, isSameName} from '#thai'
import {loadUnitDirectoryOnDate} from '../unit/unit-directory.ts'
import {getUnitHeadApproverPosition, loadLeaveApproverTitle} from './approver.ts'
import {calculateVacationEntitlement, isLeaveUsageKnown, sumDaysOfLeaveRequests, toLeaveLimitKind} from './balance.ts'
import {countLeaveDays, firstHalfDayIndex, type Leave, withLeaveInterruptions} from './days.ts'
import {type LeaveLaw, type LeaveLawDeps, loadLeaveLaw} from './law.ts'
import {getFiscalYearDateRange} from './leave.ts'
import {filterLeaveInProfile, findUnitAtLeaveDecision, type OfficialLeaveProfile} from './person.ts'
import {signedLeaveFormSchema} from './signed-leave-form.schema.ts'
import type {LeaveTable} from './tables.ts'
import {findLeaveApprovingUnit} from './waiting.ts'

type FormDeps = LeaveLawDeps & Pick<Deps, 'abilityOf'> & {db: Reader}
type Form = Leave & Pick<LeaveTable, 'approver' | 'decidedOn' | 'decidedByName'>

export const formatLeaveFormDate = (day: Day) => formatDay(day, 'th', 'long')

const formatPrintedSpan = (leave: Leave, calendar: Calendar) =>
  `ตั้งแต่วันที่ ${formatLeaveFormDate(leave.fromDay)}${leave.startsAtNoon ? ' (ครึ่งวันบ่าย)' : ''} ถึงวันที่ ${formatLeaveFormDate(leave.toDay)}${leave.endsAtNoon ? ' (ครึ่งวันเช้า)' : ''} มีกำหนด ${formatNumber(countLeaveDays(leave, calendar))} วัน`

function statisticsOf(person: OfficialLeaveProfile, form: Form, law: LeaveLaw) {
  const year = fiscalYearOf(form.fromDay)
  const own = toLeaveLimitKind(form.kind)
  const known = person.leaves.filter(
    ({state, decidedOn}) => state === 'approved' && (!form.decidedOn || (decidedOn ?? '') <= form.decidedOn),
  )
  const then = {...person, leaves: known.map((leave) => withLeaveInterruptions(leave, known))}
  const earlier = filterLeaveInProfile(then, (leave) => firstHalfDayIndex(leave) < firstHalfDayIndex(form))
  const kinds = own === 'vacation' ? [own] : [...new Set(['sick', 'personal', 'maternity', own] as const)]
  const last = earlier.leaves.findLast(({kind}) => toLeaveLimitKind(kind) === own)
  const {fresh, carried} = calculateVacationEntitlement(form.decidedOn ? then : person, year, law)
  return {
    fresh,
    carried,
    last: last ? formatPrintedSpan(last, law.calendar) : null,
    rows: kinds.map((kind) => ({
      kind,
      was: sumDaysOfLeaveRequests(earlier, kind, year, law),
      isRecorded: kind === own || isLeaveUsageKnown(person, kind, year, law),
    })),
  }
}

/**
 * Loads who may sign a leave form as its approver, or returns null if that approver is outside the province. A delegate
 * comes last, because the office's rules on leave have already chosen the approver.
 */
export async function loadLeaveSigning(deps: FormDeps, person: OfficialLeaveProfile, {approver, decidedOn}: Form) {
  const directory = await loadUnitDirectoryOnDate(deps.db)
  const unit = directory.get(
    findLeaveApprovingUnit({approver, unitId: findUnitAtLeaveDecision(person, decidedOn)}, directory) ?? '',
  )
  if (!unit) return null
  const {signers} = await loadDocumentSigning(deps, deps.db, {
    offices: [getUnitHeadApproverPosition(unit)],
    unitId: unit.id,
    matter: 'leave',
    day: decidedOn,
    isBarred: (signer) => isSamePerson(signer, {officialId: person.id, name: person.name}),
  })
  signers.sort((one, other) => Number(one.capacity === 'delegated') - Number(other.capacity === 'delegated'))
  return {unitId: unit.id, signers}
}

/** Returns the name and the lines of a person who signs on the approver's behalf, or null for the approver. */
export const toActingLeaveSigner = (signer: DocumentSigner | undefined) =>
  signer?.name && signer.capacity !== 'holder' ? {name: signer.name, lines: signer.lines.slice(1)} : null

/** Finds the person who decided on the approver's behalf or, if nobody is named, acts for the approver. */
async function actingSigner(deps: FormDeps, person: OfficialLeaveProfile, form: Form) {
  const {signers = []} = (await loadLeaveSigning(deps, person, form)) ?? {}
  return toActingLeaveSigner(
    signers.find(({name}) => !form.decidedByName || isSameName(name ?? '', form.decidedByName)),
  )
}

/** Loads the position lines for the signature of a person who decided in their own right, not on another's behalf. */
async function deciderPost(deps: FormDeps, unitId: string, {approver, decidedOn: day, decidedByName}: Form) {
  const directory = await loadUnitDirectoryOnDate(deps.db)
  const unit = directory.get(findLeaveApprovingUnit({approver, unitId}, directory) ?? '')
  if (!unit || !day || !decidedByName) return []
  const offices = [getUnitHeadApproverPosition(unit), 'deputy-governor', 'governor'] as const
  const {signers} = await loadDocumentSigning(deps, deps.db, {offices, unitId: unit.id, matter: 'leave', day})
  return signers.find(({name}) => isSameName(name ?? '', decidedByName))?.lines.slice(1) ?? []
}

async function buildFormContent(deps: FormDeps, person: OfficialLeaveProfile, form: Form) {
  const law = await loadLeaveLaw(deps, deps.db)
  const unitId = findUnitAtLeaveDecision(person, form.decidedOn)
  const acting = await actingSigner(deps, person, form)
  return {
    /** The approver's title. Missing in snapshots stored by earlier releases. */
    addressee: await loadLeaveApproverTitle(deps, deps.db, {...form, unitId}, await loadUnitDirectoryOnDate(deps.db)),
    statistics: statisticsOf(person, form, law),
    acting,
    /**
     * The job title of the person who approved or refused the leave. Snapshots saved by older Mukda releases lack it.
     */
    deciderPost: acting ? [] : await deciderPost(deps, unitId, form),
    span: formatPrintedSpan(form, law.calendar),
    days: countLeaveDays(form, law.calendar, getFiscalYearDateRange(fiscalYearOf(form.fromDay))),
  }
}

type ReadSignedLeaveForm = (
  json: string,
) => AssertSchemaAccepts<typeof signedLeaveFormSchema, Awaited<ReturnType<typeof buildFormContent>>>
export const readSignedLeaveForm = createImmutableJsonReader(
  'signed leave form',
  signedLeaveFormSchema,
) as ReadSignedLeaveForm

/**
 * Builds the JSON snapshot of a leave form as it was signed, for the `asSigned` column. For a correction, pass the old
 * row as `before`. If the leave type and start date are unchanged, only the period and its days are updated, and the
 * form's statistics of earlier leave are kept.
 */
export async function snapshotLeaveForm(
  deps: FormDeps,
  person: OfficialLeaveProfile,
  form: Form,
  before?: LeaveTable,
): Promise<string> {
  const content = await buildFormContent(deps, person, form)
  const keeps = before?.kind === form.kind && before.fromDay === form.fromDay
  return JSON.stringify(
    keeps ? {...(await loadLeaveFormContent(deps, person, before)), span: content.span, days: content.days} : content,
  )
}

export async function loadLeaveFormContent(
  deps: FormDeps,
  person: OfficialLeaveProfile,
  row: LeaveTable,
): ReturnType<typeof buildFormContent> {
  if (row.asSigned) return readSignedLeaveForm(row.asSigned)
  // Earlier releases stored no snapshot, so rebuild the form without the leave that was recorded after the decision.
  const wasThere = ({recordedAt}: LeaveTable) =>
    !row.decidedOn || recordedAt <= row.recordedAt || bangkokDay(recordedAt) <= row.decidedOn
  return buildFormContent(deps, filterLeaveInProfile(person, wasThere), row)
}
