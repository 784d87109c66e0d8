import type {Deps, Tx} from '#core'
import {conflict, invalid} from '#lib'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import {field, type Input, type Versioned} from '#web'
import {flag, optionalChoice} from '#web/fields'
import {answerConcern} from '../concern/concern.actions.ts'
import {type Concern, concernFields} from '../concern/concern.form.ts'
import {actDayField} from '../desk/matter-form.ts'
import {listedField} from '../entry/entry.fields.ts'
import {addNote} from '../matter/matter.actions.ts'
import {matters} from '../matter/matter.store.ts'
import {natures} from '../matter/matter.ts'
import {recordStandings, validateActDay} from '../report/standing.store.ts'
import {endingProblems, end as endMatter} from '../telling/closing.actions.ts'
import {problemIf, replyChannelsOf} from '../telling/telling.actions.ts'
import {closingFields, fieldLabels} from '../telling/telling.fields.ts'
import {longest, tellingChannels, thai} from '../telling/telling.ts'
import {maySort} from './sorting.ts'

export const sortingFields = {
  asksConcern: field.hidden(flag()),
  end: field.radios(['ours', 'advised', 'referred', 'hr'], 'sorting.end', {label: 'sorting.whose'}),
  ...concernFields,
  topic: listedField([]),
  nature: field.select(natures, 'matter.nature'),
  importance: listedField([]),
  urgent: field.checkbox({optional: true}),
  words: field.textarea(longest, {...fieldLabels('sorting'), optional: true}),
  elsewhere: closingFields.elsewhere,
  way: field.custom(
    {kind: 'radios', label: 'sorting.way', help: 'sorting.wayHelp'},
    optionalChoice([...tellingChannels, 'later']),
  ),
  sortedOn: actDayField('matter.field.sortedOn'),
}
export type SortingInput = Input<typeof sortingFields>
type Sorting = Omit<Versioned<typeof sortingFields>, 'asksConcern' | 'sortedOn' | keyof typeof concernFields> & {
  sortedOn?: Day | null
}

const unanswered: Concern = {bars: null, problems: []}

/**
 * Triages a matter: classifies it and records who should handle it. A matter for the HR group keeps its state until it
 * is handed over.
 * @throws Refusal not-found; forbidden; conflict; invalid
 */
export async function sortMatter(tx: Tx, deps: Deps, id: string, input: Sorting, concern = unanswered) {
  const {end, nature, topic, importance, urgent, words: text, elsewhere, version} = input
  const matter = await matters.lockForUpdate(tx, id, 'edit', version)
  const onDay = input.sortedOn ?? tx.today
  const ending =
    end === 'advised' || end === 'referred' ? {outcome: end, words: text, elsewhere, closedOn: onDay} : null
  if (!maySort(matter) || (ending && matter.state !== 'new')) throw conflict('sorting.problem.sorted')
  const channel = input.way === 'later' ? null : input.way
  const isForHr = (await readSetting(tx.db, 'centre.hrTopics', tx.today)).includes(topic ?? '')
  const problems = [
    ...concern.problems,
    ...(await validateActDay(tx, matter, 'sortedOn', onDay)),
    ...problemIf('topic', 'form.choiceRequired', topic === null && end !== 'hr'),
    ...problemIf('words', 'sorting.problem.whyOurs', end === 'ours' && isForHr && text === null),
    ...(ending ? endingProblems(ending, false) : []),
    ...problemIf('elsewhere', 'sorting.problem.notElsewhere', !ending && elsewhere !== null),
  ]
  if (ending && channel && !(await replyChannelsOf(deps, tx.db, matter)).includes(channel))
    problems.push({field: 'way', message: {key: 'telling.problem.way'}})
  if (problems.length > 0) throw invalid(problems)
  if (end === 'ours') await addNote(tx, deps, matter, {kind: 'sorted', onDay, words: text ?? thai('sorting.end.ours')})
  if (end === 'hr' && text !== null) await addNote(tx, deps, matter, {kind: 'note', onDay, words: text})
  const kind = {nature, topic, importance, urgent: Number(urgent)}
  if (concern.bars) await answerConcern(tx, matter, concern.bars)
  // A matter for the HR group is visible only to the centre until it is handed over.
  const readers = {centreOnly: end === 'hr' ? 1 : null, ...(concern.bars && {concernAskedOn: tx.today})}
  await matters.change(tx, matter, {...kind, ...readers, ...(end === 'ours' && {state: 'ours'})}, 'sorted', {
    after: {sortedOn: onDay},
  })
  await recordStandings(tx, [id], onDay)
  if (ending) await endMatter(tx, deps, await matters.locked(tx, id, null), ending, channel)
}
