// Nominates the officials who are ticked in a list for a royal decoration.
import {can, canSome, mapInBatches, type Translate} from '#core'
import {type Message, pluckIds} from '#lib'
import {decorationNames, onOfficials, type SelectedOfficial} from '#modules/personnel'
import {type BulkContext, defineBulkAction} from '#services/lists'
import {type Day, fullName} from '#thai'
import {field, withQuery} from '#web'
import {buildFieldError, optionalChoice} from '#web/fields'
import {
  decorationStepFields,
  getDecorationCategory,
  isOwnDecorationRow,
  lockProvinces,
  planNominations,
  saveNominations,
} from './decoration.actions.ts'
import {decorationsPath} from './decoration.ts'
import {findDecorationCriteria} from './eligibility.ts'
import {
  type DecorationListRow,
  decorationOfficialsFilter,
  streamDecorationRows,
  toBuddhistCalendarYear,
} from './list.ts'

const ifOther = {shownIf: {field: 'basis', is: ['other']}}

const fields = {
  year: field.integer(2500, 2699, {kind: 'select', label: 'decoration.field.year', width: 'medium', blank: null}),
  basis: field.radios(['order', 'medal', 'other'], 'decoration.bulk.basis'),
  decoration: field.custom(
    {...decorationStepFields.decoration.widget, label: 'decoration.field.decoration', ...ifOther},
    optionalChoice(decorationNames),
  ),
  ground: field.withSchema(
    field.textarea(1000, {label: 'decoration.field.ground', help: 'decoration.help.ground', ...ifOther}),
    field.textarea(1000, {optional: true}).schema,
  ),
}

const listYears = (today: Day) =>
  [-1, 0, 1].map((offset) => toBuddhistCalendarYear(today) + offset).filter((year) => findDecorationCriteria(year))

const translateAll = (messages: readonly Message[], t: Translate) => messages.map(({key, values}) => t(key, values))

function findAccessRefusal({ability, actor}: BulkContext, official: SelectedOfficial) {
  if (isOwnDecorationRow(actor, official.id, fullName(official))) return 'decoration.bulk.own'
  return can(ability, 'edit', 'DecorationProposal', official) ? null : 'refusal.forbidden'
}

/** Says how a class that HR chose departs from the eligibility table. `row` is missing if no medal is due yet. */
function listDepartures(row: DecorationListRow | undefined, decoration: string): Message[] {
  if (row?.decoration === decoration) return []
  if (row?.decoration) return [{key: 'decoration.note.otherClass', values: {name: row.decoration}}]
  return [{key: 'decoration.note.notReached'}, ...(row?.why ?? [])]
}

export const nominateOfficialsForDecoration = defineBulkAction<SelectedOfficial, typeof fields>({
  ...onOfficials,
  path: `${decorationsPath}/selection`,
  messages: 'decoration.bulk',
  allows: (ability) => canSome(ability, 'edit', 'DecorationProposal'),
  fields,
  widgets: ({today}) => ({
    year: {options: listYears(today).map((year) => ({value: String(year), label: String(year)}))},
  }),
  suggest: ({today}) => ({year: String(toBuddhistCalendarYear(today)), basis: 'order'}),
  check: ({year, basis, ...choice}, {today}) => [
    ...(year && !listYears(today).includes(year) ? [buildFieldError('year', 'form.choiceUnknown')] : []),
    ...(['decoration', 'ground'] as const)
      .filter((name) => basis === 'other' && choice[name] === null)
      .map((name) => buildFieldError(name, 'form.required')),
  ],
  async plan(context, officials, {year, basis, decoration, ground}) {
    const {db, tx, ability, today, t} = context
    if (tx) await lockProvinces(tx)
    const choice = basis === 'other' && decoration && ground ? {decoration, ground} : null
    const family = choice ? getDecorationCategory(choice.decoration) : basis
    const filter = decorationOfficialsFilter(ability)
    const listed = await Array.fromAsync(streamDecorationRows(db, filter, year, today, pluckIds(officials)))
    const rowsByOfficial = Map.groupBy(listed, ({career}) => career.id)
    const accepted: ReturnType<typeof planNominations> = []
    const outcomes = await mapInBatches(officials, (official) => {
      const {id} = official
      const refuse = (...messages: Message[]) => ({id, refusals: translateAll(messages, t)})
      const denied = findAccessRefusal(context, official)
      if (denied) return refuse({key: denied})
      const rows = rowsByOfficial.get(id) ?? []
      const [first] = rows
      if (!first || first.career.stands === 'left') return refuse({key: 'decoration.why.left'})
      const row = rows.find((each) => each.family === family)
      if (!choice && !row?.decoration) return refuse({key: 'decoration.bulk.notEligible'}, ...(row?.why ?? []))
      // Without its proposal, the row cannot replace a nomination that exists already.
      const [planned] = planNominations([{...(row ?? first), proposal: null}], rows, choice)
      if (!planned || planned.problem) return refuse(planned?.problem?.message ?? {key: 'refusal.forbidden'})
      accepted.push(planned)
      const {decoration: change} = planned.columns
      return {id, change, warnings: translateAll(listDepartures(row, change), t)}
    })
    return {
      outcomes,
      async write(tx) {
        await saveNominations(tx, year, accepted)
        return withQuery(decorationsPath, {year, view: 'proposed'})
      },
    }
  },
})
