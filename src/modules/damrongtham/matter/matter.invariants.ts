import {type DatedStep, defineInvariant, listStepsOutOfOrder, type Reader, type Violation} from '#core'
import type {Problem} from '#lib'
import {getArrivalDate} from '#services/portal'
import type {Day} from '#thai'
import {mattersOfChangedReferrals} from '../link/link.store.ts'
import {matterSubject} from './matter.ts'
import {loadMatterDates, type MatterDates} from './matter-dates.store.ts'

const asQuestion = (violation: Violation): Violation => ({...violation, asks: true})

/** Nothing is done on a matter before it arrived. A triage before the receipt, or work after the closing, is a question. */
export const matterDateOrder = defineInvariant({
  name: 'damrongtham.matter',
  record: matterSubject,
  table: 'matter',
  correctedBy: 'edit',
  touchedBy: mattersOfChangedReferrals,
  load: loadMatterDates,
  check(matter: MatterDates, today: Day) {
    const receipt = {
      day: getArrivalDate(matter, matter.calendar, today),
      label: 'matter.field.receivedOn',
      fields: ['receivedOn'],
    }
    const closing = {day: matter.closedOn, label: 'matter.field.closedOn', fields: ['closedOn', 'sortedOn']}
    const notes = (kind: string, label: string, fields: string[]): DatedStep[] =>
      matter.notes.flatMap((note) => (note.kind === kind ? {id: note.id, day: note.onDay, label, fields} : []))
    const notifications = notes('told', 'matter.kind.told', ['onDay', 'signedOn', ...closing.fields])
    const triages = notes('sorted', 'matter.field.sortedOn', ['sortedOn'])
    const visits = matter.visits.map(({id, visitedOn: day}) => ({
      id,
      day,
      label: 'matter.field.visitedOn',
      fields: ['visitedOn'],
    }))
    const letters = matter.letters.map(({id, sentOn: day, isFirst}) => ({
      id,
      day,
      isFirst,
      label: 'link.field.sentOn',
      fields: ['doneOn', 'signedOn'],
    }))
    const firstLetters = letters.filter(({isFirst}) => isFirst)
    return [
      ...[closing, ...notifications, ...visits, ...firstLetters].flatMap((step) => listStepsOutOfOrder(receipt, step)),
      ...triages.flatMap((step) => listStepsOutOfOrder(receipt, step)).map(asQuestion),
      ...[...visits, ...letters].flatMap((step) => listStepsOutOfOrder(step, closing)).map(asQuestion),
    ]
  },
})

/** Lists the errors that changed dates would cause. `changes.notes` and `changes.visits` hold only the changed rows. */
export async function listMatterDateProblems(
  {db, today}: {db: Reader; today: Day},
  id: string,
  changes: Partial<MatterDates>,
): Promise<Problem[]> {
  const [stored] = await loadMatterDates(db, [id])
  return stored ? matterDateOrder.listProblems(today, {...stored, ...changes}, stored) : []
}
