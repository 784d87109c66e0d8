import type {Deps, Reader} from '#core'
import {readSetting} from '#services/settings'
import type {Day} from '#thai'
import type {Routes} from '#web'
import {problemAt} from '#web/fields'
import {isSettled} from '../concern/concern.actions.ts'
import {type Concern, concernChoices, concernValues, readConcern} from '../concern/concern.form.ts'
import {barItems, leadUnlessShutOut} from '../concern/concern.routes.ts'
import {barsOf} from '../concern/concern.store.ts'
import {hasWrongField, leadAbout, matterForms} from '../desk/matter-form.ts'
import {listedField} from '../entry/entry.fields.ts'
import {choicesOf} from '../entry/entry.ts'
import {handoverPath} from '../handover/handover.ts'
import {listsOn} from '../lists.ts'
import {matterPath} from '../matter/matter.ts'
import type {MatterTable} from '../matter/tables.ts'
import {validateActDay} from '../report/standing.store.ts'
import {replyChannelsOf} from '../telling/telling.actions.ts'
import {replyChannelOptions} from '../telling/telling.fields.ts'
import {type SortingInput, sortingFields, sortMatter} from './sorting.actions.ts'
import {endsFor, maySort, sortingPath} from './sorting.ts'

export function sortingRoutes(router: Routes, deps: Deps): void {
  const {db, clock} = deps
  const topicsForHr = () => readSetting(db, 'centre.hrTopics', clock.today())
  const form = matterForms(router, deps, 'matter')
  form('sorting', {
    path: sortingPath(':id'),
    elsewhere: (matter) => (maySort(matter) ? null : matterPath(matter.id)),
    fields: sortingFields,
    async adapt(matter) {
      const {topic, importance} = choicesOf(await listsOn(db, clock.today()), matter)
      return {
        ...(await concernChoices(deps, matter.unitId)),
        topic: listedField(topic),
        importance: listedField(importance),
      }
    },
    async widgets(matter, t, {state}) {
      const topics = (await topicsForHr()).join(', ')
      const ends = endsFor(matter).map((value) => ({
        value,
        label: t(`sorting.end.${value}`),
        help: t(`sorting.endHelp.${value}`, {topics}),
      }))
      const names = barItems((await barsOf(db, matter.id)).filter(isSettled), t).map(({label}) => label)
      const closedTo = names.length > 0 && {help: 'concern.help.already', values: {names: names.join(', ')}}
      const channelOptions = replyChannelOptions(matter, await replyChannelsOf(deps, db, matter), t)
      return {
        end: {options: ends},
        named: {...closedTo, optional: names.length > 0 || matter.concernAskedOn !== null},
        topic: {optional: false},
        way: {options: [...channelOptions, {value: 'later', label: t('sorting.later')}]},
        ...(matter.state === 'ours' && !state.body.elsewhere && {elsewhere: null, way: null}),
      }
    },
    async values(matter) {
      const {nature, topic, importance, urgent, state, replyWay} = matter
      const isAdvice = state === 'new' && (nature === 'advice' || nature === 'information')
      const end = (await topicsForHr()).includes(topic ?? '') ? 'hr' : isAdvice ? 'advised' : 'ours'
      const channel = (await replyChannelsOf(deps, db, matter)).find((each) => each === replyWay) ?? 'later'
      return {end, nature, topic, importance, urgent, way: channel, ...concernValues(await barsOf(db, matter.id))}
    },
    version: ({version}) => version,
    page: (matter, t) => ({...leadAbout('sorting')(matter, t), hidden: [{name: 'asksConcern', value: 'yes'}]}),
    check: async (input, matter) =>
      hasWrongField(input)
        ? [
            ...(await concernIn(db, clock.today(), matter, input)).problems,
            ...(await validateActDay({db, today: clock.today()}, matter, 'sortedOn', input.sortedOn)),
          ]
        : [],
    async run(tx, matter, input, {version}) {
      await sortMatter(tx, deps, matter.id, {...input, version}, await concernIn(tx.db, tx.today, matter, input))
      return input.end
    },
    redirect: locationAfter,
    respond: (end, matter, ctx) => leadUnlessShutOut(ctx, deps, locationAfter(end, matter), `sorting.said.${end}`),
  })
}

const locationAfter = (end: string, {id}: MatterTable) => (end === 'hr' ? handoverPath : matterPath)(id)

/**
 * Reads from the triage form which officials the matter concerns. The web form requires an answer if none is recorded,
 * but an API client that omits `asksConcern` may leave it open.
 */
async function concernIn(db: Reader, day: Day, matter: MatterTable, input: Partial<SortingInput>): Promise<Concern> {
  const standing = (await barsOf(db, matter.id)).filter(isSettled)
  const concern = await readConcern({db, provinceId: matter.unitId, day}, input, standing)
  if (concern.bars || !input.asksConcern || input.end === 'hr') return concern
  const isAnswered = matter.concernAskedOn !== null || standing.length > 0
  return isAnswered
    ? {bars: [], problems: []}
    : {bars: null, problems: [problemAt('named', 'concern.problem.unanswered')]}
}
