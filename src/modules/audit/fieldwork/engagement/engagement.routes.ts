import {type Action, can, type Deps, type Translate} from '#core'
import {forbidden, notFound, orNotFound} from '#lib'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {
  type Ctx,
  field,
  formGroup,
  getPageViewerContext,
  idParam,
  loadRecordPanels,
  type Routes,
  show,
  withdrawalButton,
} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../agencies.ts'
import {showDestroyedEngagement} from '../../disposal/destroyed.page.ts'
import {findOpenResponseDueDate} from '../../follow-up/finding/step/step.ts'
import {loadOwnAuditUnitId} from '../../load-own-unit.ts'
import {findPathToMakeRoom} from '../../planning/schedule/proposal/proposal.offers.ts'
import {loadAgenciesCard, loadVisitWarnings} from '../agency/engagement-agency.page.ts'
import {loadRequestedEngagement} from '../programme/programme-loaders.ts'
import {
  addObjective,
  changeObjective,
  concludeEngagement,
  objectiveWithdrawal,
  openPlannedEngagement,
  openSpecialEngagement,
  planEngagement,
  recordConsultingAdvice,
  recordConsultingAgreement,
} from './engagement.actions.ts'
import {consultingAgreementFields, engagementPlanFields, specialEngagementFields} from './engagement.fields.ts'
import {engagementList} from './engagement.list.ts'
import {engagementPage} from './engagement.page.ts'
import {type EngagementRow, findEngagementIncludingDestroyed, listEngagementObjectives} from './engagement.store.ts'
import {engagementPath, engagementsPath} from './engagement.ts'
import {lastAuditPanels, suggestScopeFromLastAudit} from './last-audit.panel.ts'
import {listEngagementApprovalRequests, readEngagementWithRelatedRecords} from './read-engagement.ts'
import type {EngagementObjectiveTable} from './tables.ts'

const engagementRoute = `${engagementsPath}/:id`

const listCrumb = (t: Translate) => ({label: t('engagement.many'), href: engagementsPath})

export const engagementCrumbs = ({id, title}: EngagementRow, t: Translate) => [
  listCrumb(t),
  {label: title, href: engagementPath(id)},
]

/** Creates a form's `load` function, which loads the engagement and requires the permission for `action`. */
export const createEngagementLoader = (deps: Deps, action: Action<'Engagement'>) => async (ctx: Ctx) => {
  const engagement = await loadRequestedEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, action, 'Engagement', engagement)) throw forbidden()
  return engagement
}

export function engagementRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, engagementList)
  openingRoutes(router, deps)
  router.get(engagementRoute, (ctx) => showEngagement(ctx, deps))
  const load = createEngagementLoader(deps, 'work')
  const form = formGroup<EngagementRow>(router, deps, {
    messages: 'engagement',
    flashOf: () => 'audit.said.edited',
    load,
    above: engagementCrumbs,
  })
  const ofEngagement = {values: (row: EngagementRow) => row, version: (row: EngagementRow) => row.version}
  form('plan', {
    path: `${engagementRoute}/plan`,
    ...ofEngagement,
    fields: engagementPlanFields,
    suggest: (row, {state}) => suggestScopeFromLastAudit(deps.db, state.caller.ability, row),
    widgets: async (row, _, {state}) =>
      (await suggestScopeFromLastAudit(deps.db, state.caller.ability, row))
        ? {scope: {help: 'engagement.last.scope'}}
        : {},
    run: (tx, {id}, input, {version}) => planEngagement(tx, id, {...input, version}),
  })
  form('conclusion', {
    path: `${engagementRoute}/conclusion`,
    ...ofEngagement,
    fields: {conclusion: field.prose(8000, {label: 'engagement.conclusion', rows: 5})},
    run: (tx, {id}, input, {version}) => concludeEngagement(tx, id, {...input, version}),
  })
  form('agreement', {
    path: `${engagementRoute}/agreement`,
    ...ofEngagement,
    fields: consultingAgreementFields,
    run: (tx, {id}, input, {version}) => recordConsultingAgreement(tx, id, {...input, version}),
  })
  form('answer', {
    path: `${engagementRoute}/answer`,
    ...ofEngagement,
    fields: {answer: field.prose(8000, {label: 'engagement.advice.answer', rows: 10})},
    run: (tx, {id}, input, {version}) => recordConsultingAdvice(tx, id, {...input, version}),
  })

  const objectiveFields = {objective: field.textarea(2000, {label: 'engagement.objective.one', rows: 3})}
  const ofObjective = {
    async load(ctx: Ctx) {
      const engagement = await load(ctx)
      const objective = (await listEngagementObjectives(deps.db, engagement.id)).find(
        ({id}) => id === ctx.params.objective,
      )
      if (!objective) throw notFound()
      return {...engagement, objective}
    },
    values: ({objective}: {objective: EngagementObjectiveTable}) => objective,
    version: ({objective}: {objective: EngagementObjectiveTable}) => objective.version,
  }
  form('objective', {
    path: `${engagementRoute}/objectives/new`,
    postTo: `${engagementRoute}/objectives`,
    fields: objectiveFields,
    version: () => 0,
    run: (tx, {id}, input) => addObjective(tx, id, input),
    flash: 'engagement.said.objectiveAdded',
  })
  form('objectiveEdit', {
    path: `${engagementRoute}/objectives/:objective/edit`,
    ...ofObjective,
    fields: objectiveFields,
    run: (tx, {id, objective}, input, {version}) => changeObjective(tx, id, objective.id, {...input, version}),
  })
  form('objectiveConclusion', {
    path: `${engagementRoute}/objectives/:objective/conclusion`,
    ...ofObjective,
    fields: {conclusion: field.textarea(4000, {label: 'engagement.objective.conclusion', rows: 5})},
    run: (tx, {id, objective}, input, {version}) => changeObjective(tx, id, objective.id, {...input, version}),
  })
  form('objectiveRemoval', {
    postTo: `${engagementRoute}/objectives/:objective/removal`,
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
    load: loadOwnAuditUnitId(deps, 'lead', 'Engagement'),
    fields: specialEngagementFields,
    widgets: async () => ({
      agencyId: {options: agencyOptions(await listAuditableAgencies(deps.db))},
    }),
    run: (tx, unitId, input) => openSpecialEngagement(tx, unitId, input),
    redirect: engagementPath,
    created: true,
  })
  form('planned', {
    postTo: `${engagementsPath}/planned/:item`,
    load: (ctx: Ctx) => idParam(ctx, 'item'),
    run: (tx, item) => openPlannedEngagement(tx, item),
    redirect: engagementPath,
    created: true,
  })
}

async function showEngagement(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const id = idParam(ctx)
  const engagement = orNotFound(await findEngagementIncludingDestroyed(deps.db, caller.ability, id))
  const reader = getPageViewerContext(ctx, deps)
  if (engagement.destroyedOn) {
    const above = {label: reader.t('engagement.many'), href: `${engagementsPath}?year=${engagement.fiscalYear}`}
    return showDestroyedEngagement(ctx, deps, engagement, engagement.destroyedOn, above)
  }
  const [file, panels, history] = await Promise.all([
    readEngagementWithRelatedRecords(deps.db, engagement, reader.today),
    loadRecordPanels(deps, caller, {subject: 'Engagement', id: engagement.id}, lang),
    // An audit has a long history, so the page shows the latest events and links to the rest.
    loadTimeline(deps, caller, 'Engagement', engagement.id, lang, 8),
  ])
  const beside = [...(await lastAuditPanels(deps.db, file, reader)), ...panels]
  const awaitsResponse = engagement.responseDueOn !== null && file.findings.some(({state}) => state === 'issued')
  const openResponseDueOn = awaitsResponse ? await findOpenResponseDueDate(deps, id) : undefined
  const data = {
    engagement,
    file,
    openResponseDueOn,
    makeRoom: await findPathToMakeRoom(deps.db, file, reader),
    panels: beside,
    papers: listEngagementApprovalRequests(file),
    history,
  }
  const page = engagementPage(data, reader)
  const moved = await loadVisitWarnings(deps.db, engagement, reader)
  show(ctx, deps, 'audit/engagement/show', {
    ...page,
    agencies: await loadAgenciesCard(deps.db, engagement, reader),
    notices: [...page.notices, ...moved],
    warnings: [...page.warnings, ...moved],
  })
}
