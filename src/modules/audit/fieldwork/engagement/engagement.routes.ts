import {type Action, can, type Deps, type Translate} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {timelineFor} from '#services/history'
import {type Ctx, field, formGroup, panelsOf, type Routes, readerOf, show, withdrawalButton} from '#web'
import {agencies, agencyOptions} from '../../agencies.ts'
import {showDestroyedEngagement} from '../../disposal/destroyed.page.ts'
import {loadOwnUnit} from '../../load-own-unit.ts'
import {engagementOf} from '../programme/programme-reading.ts'
import {
  addObjective,
  agreeAdvice,
  changeObjective,
  concludeEngagement,
  giveAdvice,
  objectiveWithdrawal,
  openPlanned,
  openSpecial,
  planEngagement,
} from './engagement.actions.ts'
import {agreementFields, planFields, specialFields} from './engagement.fields.ts'
import {engagementPage} from './engagement.page.ts'
import {type EngagementRow, objectivesOf, visibleOrDestroyed} from './engagement.store.ts'
import {engagementPath, engagementsPath} from './engagement.ts'
import {engagementListRoutes} from './engagement-list.routes.ts'
import {isLetterDue, newDaysPath} from './new-days.paper.ts'
import {approvalRequestsIn, readEngagementFile} from './read-engagement.ts'
import type {EngagementObjectiveTable} from './tables.ts'

const one = `${engagementsPath}/:id`

const listCrumb = (t: Translate) => ({label: t('engagement.many'), href: engagementsPath})

export const engagementCrumbs = ({id, title}: EngagementRow, t: Translate) => [
  listCrumb(t),
  {label: title, href: engagementPath(id)},
]

/** A `load` for those who may do this with the engagement. */
export const loadEngagement = (deps: Deps, action: Action<'Engagement'>) => async (ctx: Ctx) => {
  const engagement = await engagementOf(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
  return engagement
}

export function engagementRoutes(router: Routes, deps: Deps): void {
  engagementListRoutes(router, deps)
  openingRoutes(router, deps)
  router.get(one, (ctx) => showEngagement(ctx, deps))
  const load = loadEngagement(deps, 'work')
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'engagement',
    flashOf: () => 'audit.said.edited',
    load,
    above: engagementCrumbs,
  })
  const ofEngagement = {values: (row: EngagementRow) => row, version: (row: EngagementRow) => row.version}
  form('plan', {
    path: `${one}/plan`,
    ...ofEngagement,
    fields: planFields,
    run: (tx, {id}, input, {version}) => planEngagement(tx, id, {...input, version}),
  })
  form('conclusion', {
    path: `${one}/conclusion`,
    ...ofEngagement,
    fields: {conclusion: field.prose(8000, {label: 'engagement.conclusion', rows: 5})},
    run: (tx, {id}, input, {version}) => concludeEngagement(tx, id, {...input, version}),
  })
  form('agreement', {
    path: `${one}/agreement`,
    ...ofEngagement,
    fields: agreementFields,
    run: (tx, {id}, input, {version}) => agreeAdvice(tx, id, {...input, version}),
  })
  form('answer', {
    path: `${one}/answer`,
    ...ofEngagement,
    // programs may send more than the page lets one type
    fields: {answer: field.prose(20_000, {label: 'engagement.advice.answer', max: 8000, rows: 10})},
    run: (tx, {id}, input, {version}) => giveAdvice(tx, id, {...input, version}),
  })

  const objectiveFields = {objective: field.textarea(2000, {label: 'engagement.objective.one', rows: 3})}
  const ofObjective = {
    async load(ctx: Ctx) {
      const engagement = await load(ctx)
      const objective = (await objectivesOf(deps.db, engagement.id)).find(({id}) => id === ctx.params.objective)
      if (!objective) throw notFound()
      return {...engagement, objective}
    },
    values: ({objective}: {objective: EngagementObjectiveTable}) => objective,
    version: ({objective}: {objective: EngagementObjectiveTable}) => objective.version,
  }
  form('objective', {
    path: `${one}/objectives/new`,
    postTo: `${one}/objectives`,
    fields: objectiveFields,
    version: () => 0,
    run: (tx, {id}, input) => addObjective(tx, id, input),
    flash: 'engagement.said.objectiveAdded',
  })
  form('objectiveEdit', {
    path: `${one}/objectives/:objective/edit`,
    ...ofObjective,
    fields: objectiveFields,
    run: (tx, {id, objective}, input, {version}) => changeObjective(tx, id, objective.id, {...input, version}),
  })
  form('objectiveConclusion', {
    path: `${one}/objectives/:objective/conclusion`,
    ...ofObjective,
    fields: {conclusion: field.textarea(4000, {label: 'engagement.objective.conclusion', rows: 5})},
    run: (tx, {id, objective}, input, {version}) => changeObjective(tx, id, objective.id, {...input, version}),
  })
  form('objectiveRemoval', {
    postTo: `${one}/objectives/:objective/removal`,
    ...withdrawalButton(deps, objectiveWithdrawal, 'objective'),
    flash: 'engagement.said.objectiveRemoved',
  })
}

function openingRoutes(router: Routes, deps: Deps): void {
  const form = formGroup<string>(router, deps, {
    messages: 'engagement',
    flashOf: () => 'engagement.said.opened',
    above: (_, t) => [listCrumb(t)],
  })
  form('special', {
    path: `${engagementsPath}/new`,
    postTo: engagementsPath,
    load: loadOwnUnit(deps, 'lead', 'Engagement'),
    fields: specialFields,
    widgets: async (_, __, {state}) => ({
      agencyId: {options: agencyOptions(await agencies(deps.db, state.caller.ability))},
    }),
    run: (tx, unitId, input) => openSpecial(tx, unitId, input),
    redirect: engagementPath,
    created: true,
  })
  form('planned', {
    postTo: `${engagementsPath}/planned/:item`,
    load({params: {item = ''}}: Ctx) {
      if (!idPattern.test(item)) throw notFound()
      return item
    },
    run: (tx, item) => openPlanned(tx, item),
    redirect: engagementPath,
    created: true,
  })
}

async function showEngagement(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const {id = ''} = ctx.params
  const engagement = idPattern.test(id) ? await visibleOrDestroyed(deps.db, caller.ability, id) : undefined
  if (!engagement) throw notFound()
  const reader = readerOf(ctx, deps)
  if (engagement.destroyedOn) {
    const above = {label: reader.t('engagement.nav'), href: `${engagementsPath}?year=${engagement.fiscalYear}`}
    return showDestroyedEngagement(ctx, deps, engagement, engagement.destroyedOn, above)
  }
  const [file, panels, history] = await Promise.all([
    readEngagementFile(deps.db, engagement, reader.today),
    panelsOf(deps, caller, {subject: 'Engagement', id: engagement.id}, lang),
    // a whole audit leaves a long history: the page shows its latest part and links to the rest
    timelineFor(deps, caller, 'Engagement', engagement.id, lang, 8),
  ])
  const inPlan = engagement.planItemId === null ? null : engagement.inPlan !== null
  const data = {engagement, inPlan, file, panels, papers: approvalRequestsIn(file), history}
  const page = engagementPage(data, reader)
  const items = [{text: reader.t('engagement.form.newDays.title'), href: newDaysPath(id)}]
  const isDue = can(caller.ability, 'lead', 'Engagement', engagement) && (await isLetterDue(deps.db, engagement))
  const moved = isDue ? [{tone: 'attention', title: reader.t('engagement.newDays.due'), text: null, items}] : []
  show(ctx, deps, 'audit/engagement/show', {...page, notices: [...page.notices, ...moved]})
}
