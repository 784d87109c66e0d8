import {defineInvariant, listStepsOutOfOrder, type Reader, type Violation} from '#core'
import type {Problem} from '#lib'
import {getArrivalDate} from '#services/portal'
import {holidayCalendar} from '#services/settings'
import {type Calendar, type Day, daysBetween} from '#thai'
import {reconstructDocketBeforeStep} from '../correction/dependencies.ts'
import {findDocketStepKind} from '../kinds.ts'
import {getEarliestStepDate} from '../step/backdating.ts'
import {canAccessSomeDocket, selectAccessibleDockets} from './access.store.ts'
import {listUndestroyedDockets, loadDossiers} from './docket.store.ts'
import {docketSubject} from './docket.ts'
import type {DocketStep, Dossier} from './dossier.ts'
import {listOriginViolations} from './origin.ts'

type DatedDossier = Dossier & {calendar: Calendar}

/**
 * These steps may predate the complaint or repeat its receipt date. The sub-commission's answer is dated by its
 * secretary, who must not be refused with a message about the docket.
 */
const kindsIndependentOfReceipt: DocketStep['kind'][] = [
  'note',
  'taken-over',
  'grievance-filed',
  'accused-moved',
  'accused-left',
  'accused-died',
  'committee-answered',
]

function checkAfterReceipt({docket, calendar}: DatedDossier, {id, kind, onDay}: DocketStep, today: Day): Violation[] {
  if (kindsIndependentOfReceipt.includes(kind)) return []
  return listStepsOutOfOrder(
    {day: getArrivalDate(docket, calendar, today), label: 'docket.field.receivedOn', fields: ['receivedOn']},
    {id, day: onDay, label: `docket.step.${kind}`, fields: ['onDay', 'signedOn']},
  )
}

/** The message names only the later step, because whoever records its signature need not be able to read the docket. */
function checkAfterPrerequisite(dossier: Dossier, step: DocketStep): Violation[] {
  const kind = findDocketStepKind(step.kind)
  // Most steps follow all earlier ones, and finding a step's prerequisite means replaying the docket.
  const isBackdated = dossier.steps.some(({place, onDay}) => (place ?? 0) < (step.place ?? 0) && onDay > step.onDay)
  if (!kind?.by || !isBackdated) return []
  const before = reconstructDocketBeforeStep(findDocketStepKind, dossier, step)
  const earliest = kind.when(before) && getEarliestStepDate(kind, before)
  if (!earliest || earliest <= step.onDay || earliest === dossier.docket.receivedOn) return []
  return [
    {
      message: {key: 'docket.problem.beforePrerequisite', values: {kind: step.kind, day: step.onDay, earliest}},
      field: ['onDay', 'signedOn'],
      key: step.id,
      size: daysBetween(step.onDay, earliest),
      // The date of a meeting's resolution cannot be changed in the docket.
      ...(kind.takenFrom?.(before) && {asks: true}),
    },
  ]
}

/** A docket's steps are dated after its receipt, and after the steps that made them possible. */
export const docketDateOrder = defineInvariant({
  name: 'integrity.docket',
  record: docketSubject,
  table: 'docket',
  correctedBy: 'edit',
  mayCorrectSome: (ability) => canAccessSomeDocket(ability, 'edit'),
  selectCorrectable: (db, ability, ids) =>
    selectAccessibleDockets(db, ability, 'edit').select('docket.id').where('docket.id', 'in', ids),
  async load(db, ids) {
    const calendar = await holidayCalendar(db)
    const dossiers = await loadDossiers(db, await listUndestroyedDockets(db, ids))
    return dossiers.map((dossier) => ({...dossier, id: dossier.docket.id, calendar}))
  },
  check: (dossier: DatedDossier, today: Day) =>
    dossier.steps.flatMap((step) => [
      ...(step.kind === 'taken-over' || step.kind === 'grievance-filed'
        ? listOriginViolations({...step.details, receivedOn: dossier.docket.receivedOn})
        : []),
      ...checkAfterReceipt(dossier, step, today),
      ...checkAfterPrerequisite(dossier, step),
    ]),
})

/** Lists the errors that a docket's steps would have with another date of receipt. */
export async function listReceiptDateProblems(
  at: Dossier & {db: Reader; today: Day},
  receivedOn: Day,
): Promise<Problem[]> {
  const stored = {...at, calendar: await holidayCalendar(at.db)}
  const steps = at.steps.filter(({kind}) => !kindsIndependentOfReceipt.includes(kind))
  const corrected = {...stored, steps, docket: {...at.docket, receivedOn}}
  return docketDateOrder
    .listProblems(at.today, corrected, {...stored, steps})
    .slice(0, 1)
    .map((problem) => ({...problem, field: 'receivedOn'}))
}
