import {type Deps, transact} from '#core'
import {readSetting} from '#services/settings'
import {
  type Ctx,
  callerOf,
  type FieldDefinition,
  type FormState,
  formPage,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {problemAt, readForm} from '#web/fields'
import {isSettled} from '../concern/concern.actions.ts'
import {type Concern, concernFields, concernValues, readConcern} from '../concern/concern.form.ts'
import {barLines} from '../concern/concern.page.ts'
import {unlessShutOut} from '../concern/concern.routes.ts'
import {barsOf} from '../concern/concern.store.ts'
import {handoverPath} from '../handover/handover.ts'
import {listsOn} from '../lists.ts'
import {matterPath, natures} from '../matter/matter.ts'
import {openMatter} from '../matter/opened.ts'
import type {MatterTable} from '../matter/tables.ts'
import {waysTo} from '../telling/telling.actions.ts'
import {elsewhereField, placeAt, textField, wayOptions, worded} from '../telling/telling.form.ts'
import {sortMatter} from './sorting.actions.ts'
import {endsFor, maySort, sortingInput, sortingPath, withOwn} from './sorting.ts'

export function sortingRoutes(router: Routes, deps: Deps): void {
  formRoute(router, {
    path: sortingPath(':id'),
    show: (ctx, formState) => showForm(ctx, deps, formState),
    async submit(ctx) {
      const matter = await openMatter(ctx, deps, 'edit')
      const concern = await concernIn(ctx, deps, matter)
      const input = sortingInput(await listsOn(deps.db, deps.clock.today()), matter)
      const values = readForm(
        input,
        ctx.state.body,
        input.safeParse({...ctx.state.body}).success ? [] : concern.problems,
      )
      const location = await transact(deps, callerOf(ctx), async (tx) => {
        await sortMatter(tx, deps, matter.id, values, concern)
        return (values.end === 'hr' ? handoverPath : matterPath)(matter.id)
      })
      return unlessShutOut(ctx, deps, {location, flash: {key: `sorting.said.${values.end}`}})
    },
  })
}

/** The page insists on an answer where there is none yet. A program that does not know the question may leave it open. */
async function concernIn({state: {body}}: Ctx, {db, clock}: Deps, matter: MatterTable): Promise<Concern> {
  const standing = (await barsOf(db, matter.id)).filter(isSettled)
  const concern = await readConcern({db, provinceId: matter.unitId, day: clock.today()}, body, standing)
  if (concern.bars || concern.problems.length > 0 || !body.asksConcern || body.end === 'hr') return concern
  const isAnswered = matter.concernAskedOn !== null || standing.length > 0
  return isAnswered
    ? {bars: [], problems: []}
    : {bars: null, problems: [problemAt('named', 'concern.problem.unanswered')]}
}

const asTheyAre = (values: string[]) => values.map((value) => ({value, label: value}))

async function showForm(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const matter = await openMatter(ctx, deps, 'edit')
  const t = translatorFor(ctx)
  const {db} = deps
  const today = deps.clock.today()
  if (!maySort(matter) && !formState.values) return ctx.redirect(matterPath(matter.id))
  const [lists, forHr, ways] = await Promise.all([
    listsOn(db, today),
    readSetting(db, 'centre.hrTopics', today),
    waysTo(deps, db, matter),
  ])
  const {nature, topic, importance, state} = matter
  const isAdvice = state === 'new' && (nature === 'advice' || nature === 'information')
  const end = forHr.includes(topic ?? '') ? 'hr' : isAdvice ? 'advised' : 'ours'
  const ends = endsFor(matter).map((value) => ({
    value,
    label: t(`sorting.end.${value}`),
    help: t(`sorting.endHelp.${value}`, {topics: forHr.join(', ')}),
  }))
  const select = (name: string, options: FieldDefinition['options'] & {}, optional = false) =>
    ({name, kind: 'select', label: `matter.field.${name}`, options, optional}) as const
  const told = [...wayOptions(matter, ways, t), {value: 'later', label: t('sorting.later')}]
  const atOnce: FieldDefinition[] = [
    elsewhereField,
    {name: 'way', kind: 'radios', label: 'sorting.way', help: 'sorting.wayHelp', options: told},
  ]
  const bars = await barsOf(db, matter.id)
  const {named, ...concerned} = await concernFields({db, provinceId: matter.unitId, day: today}, t)
  const names = barLines(bars.filter(isSettled), t).map(({label}) => label)
  const closedTo = names.length > 0 && {help: 'concern.help.already', values: {names: names.join(', ')}}
  const fields: FieldDefinition[] = [
    {name: 'end', kind: 'radios', label: 'sorting.whose', options: ends},
    {...named, ...closedTo, optional: names.length > 0 || matter.concernAskedOn !== null},
    ...Object.values(concerned),
    select('topic', asTheyAre(withOwn(lists.topics, topic))),
    select('nature', worded('matter.nature', natures, t)),
    select('importance', asTheyAre(withOwn(lists.importances, importance)), true),
    {name: 'urgent', kind: 'checkbox', label: 'matter.field.urgent', optional: true},
    textField('sorting', {optional: true}),
    ...(state === 'ours' && !formState.values?.elsewhere ? [] : atOnce),
  ]
  const way = ways.find((each) => each === matter.replyWay) ?? 'later'
  const values = {
    end,
    nature,
    topic: topic ?? '',
    importance: importance ?? '',
    urgent: matter.urgent === 1 ? 'yes' : '',
    way,
    ...concernValues(bars),
  }
  const place = {
    ...placeAt(matter, 'sorting', sortingPath(matter.id), t),
    hidden: [{name: 'asksConcern', value: 'yes'}],
  }
  show(ctx, deps, 'form', formPage(place, fields, formState, t, values), formState.status)
}
