// The parts of a printed leave form that are derived from other records. They are stored as a snapshot when the leave
// is decided.

import type {Deps, Reader} from '#core'
import {type AcceptedBy, frozenJsonReader} from '#lib'
import {likelySigner, officeNames, penHolders, signatureLines, signerPostLines} from '#services/approvals'
import {bangkokDay, type Calendar, type Day, fiscalYearOf, formatDay, formatNumber, isSameName} from '#thai'
import {directoryOn} from '../unit/unit-directory.ts'
import {approverTitle, officeOver} from './approver.ts'
import {isRecorded, limitOf, taken, vacationOf} from './balance.ts'
import {daysCounted, firstHalf, type Leave, withGaps} from './days.ts'
import {type LawDeps, type LeaveLaw, leaveLaw} from './law.ts'
import {fiscalPeriod} from './leave.ts'
import {type Person, unitAtDecision, withLeaves} from './person.ts'
import {signedLeaveFormSchema} from './signed-leave-form.schema.ts'
import type {LeaveTable} from './tables.ts'
import {approvingUnit} from './waiting.ts'

type FormDeps = LawDeps & Pick<Deps, 'abilityOf'> & {db: Reader}
type Form = Leave & Pick<LeaveTable, 'approver' | 'decidedOn' | 'decidedByName'>

export const longDay = (day: Day) => formatDay(day, 'th', 'long')

const spanOnPaper = (leave: Leave, calendar: Calendar) =>
  `ตั้งแต่วันที่ ${longDay(leave.fromDay)}${leave.startsAtNoon ? ' (ครึ่งวันบ่าย)' : ''} ถึงวันที่ ${longDay(leave.toDay)}${leave.endsAtNoon ? ' (ครึ่งวันเช้า)' : ''} มีกำหนด ${formatNumber(daysCounted(leave, calendar))} วัน`

function statisticsOf(person: Person, form: Form, law: LeaveLaw) {
  const year = fiscalYearOf(form.fromDay)
  const own = limitOf(form.kind)
  const known = person.leaves.filter(
    ({state, decidedOn}) => state === 'approved' && (!form.decidedOn || (decidedOn ?? '') <= form.decidedOn),
  )
  const then = {...person, leaves: known.map((leave) => withGaps(leave, known))}
  const earlier = withLeaves(then, (leave) => firstHalf(leave) < firstHalf(form))
  const kinds = own === 'vacation' ? [own] : [...new Set(['sick', 'personal', 'maternity', own] as const)]
  const last = earlier.leaves.findLast(({kind}) => limitOf(kind) === own)
  const {fresh, carried} = vacationOf(form.decidedOn ? then : person, year, law)
  return {
    fresh,
    carried,
    last: last ? spanOnPaper(last, law.calendar) : null,
    rows: kinds.map((kind) => ({
      kind,
      was: taken(earlier, kind, year, law),
      isRecorded: kind === own || isRecorded(person, kind, year, law),
    })),
  }
}

/** Finds the person who decided on the approver's behalf or, for a pending request, currently acts for the approver. */
async function actingSigner(deps: FormDeps, person: Person, {approver, decidedOn, decidedByName}: Form) {
  const directory = await directoryOn(deps.db)
  const unit = directory.get(approvingUnit({approver, unitId: unitAtDecision(person, decidedOn)}, directory) ?? '')
  if (!unit) return null
  const office = officeOver(unit)
  const step = {office, unitId: unit.id, matter: 'leave', amount: null, proposedBy: null}
  const holders = await penHolders(deps, deps.db, step, decidedOn ?? deps.clock.today())
  const signer = decidedByName ? holders.find(({name}) => isSameName(name, decidedByName)) : likelySigner(holders)
  if (!signer?.mandate || signer.officialId === person.id) return null
  const [, ...lines] = signatureLines(signer.name, office, signer.mandate, await officeNames(deps, deps.db, unit.id))
  return {name: signer.name, lines}
}

/** Loads the position lines for the signature of a person who decided in their own right, not on another's behalf. */
async function deciderPost(deps: FormDeps, unitId: string, {approver, decidedOn: day, decidedByName}: Form) {
  const directory = await directoryOn(deps.db)
  const unit = directory.get(approvingUnit({approver, unitId}, directory) ?? '')
  if (!unit || !day || !decidedByName) return []
  return signerPostLines(deps, deps.db, decidedByName, [officeOver(unit), 'deputy-governor', 'governor'], {
    unitId: unit.id,
    day,
  })
}

async function contentOf(deps: FormDeps, person: Person, form: Form) {
  const law = await leaveLaw(deps, deps.db)
  const unitId = unitAtDecision(person, form.decidedOn)
  const acting = await actingSigner(deps, person, form)
  return {
    /** The approver's title. Missing in snapshots stored by earlier releases. */
    addressee: await approverTitle(deps, deps.db, {...form, unitId}, await directoryOn(deps.db)),
    statistics: statisticsOf(person, form, law),
    acting,
    /** The position of the person who decided. Missing in snapshots stored by earlier releases. */
    deciderPost: acting ? [] : await deciderPost(deps, unitId, form),
    span: spanOnPaper(form, law.calendar),
    days: daysCounted(form, law.calendar, fiscalPeriod(fiscalYearOf(form.fromDay))),
  }
}

type ReadSignedLeaveForm = (
  json: string,
) => AcceptedBy<typeof signedLeaveFormSchema, Awaited<ReturnType<typeof contentOf>>>
export const readSignedLeaveForm = frozenJsonReader('signed leave form', signedLeaveFormSchema) as ReadSignedLeaveForm

/**
 * Builds the JSON snapshot for the column `asSigned`. When correcting the leave `before`, keeps its statistics if the
 * leave type and start date are unchanged.
 */
export async function frozenForm(deps: FormDeps, person: Person, form: Form, before?: LeaveTable): Promise<string> {
  const content = await contentOf(deps, person, form)
  const keeps = before?.kind === form.kind && before.fromDay === form.fromDay
  return JSON.stringify(
    keeps ? {...(await printedForm(deps, person, before)), span: content.span, days: content.days} : content,
  )
}

export async function printedForm(deps: FormDeps, person: Person, row: LeaveTable): ReturnType<typeof contentOf> {
  if (row.asSigned) return readSignedLeaveForm(row.asSigned)
  // Earlier releases stored no snapshot, so rebuild the form without the leave that was recorded after the decision.
  const wasThere = ({recordedAt}: LeaveTable) =>
    !row.decidedOn || recordedAt <= row.recordedAt || bangkokDay(recordedAt) <= row.decidedOn
  return contentOf(deps, withLeaves(person, wasThere), row)
}
