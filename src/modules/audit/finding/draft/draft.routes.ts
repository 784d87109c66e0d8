import {can, type Deps, transact} from '#core'
import {conflict, forbidden, notFound} from '#lib'
import {
  actionRoute,
  type Ctx,
  callerOf,
  changing,
  type Done,
  type FormState,
  formRoute,
  type Routes,
  show,
  translatorFor,
} from '#web'
import {readForm} from '#web/fields'
import {agencies, agencyOptions} from '../../agencies.ts'
import {visibleEngagement} from '../../engagement/engagement.store.ts'
import {engagementPath, engagementsPath, isConsulting} from '../../engagement/engagement.ts'
import {readerOf} from '../../reader.ts'
import type {EngagementTable} from '../../tables.ts'
import {inspectedEngagement} from '../../team/inspected.ts'
import {findingStepPage} from '../finding.page.ts'
import {findingOf} from '../finding.routes.ts'
import {type FindingRow, inspectedFindingsOf} from '../finding.store.ts'
import {findingInput, findingPath, findingsOfPath, findingsPath, takesDrafts, withdrawal} from '../finding.ts'
import {engagementFindingsPage} from '../finding-list.page.ts'
import {citedBy, papersToCite} from '../finding-reference.store.ts'
import {severitiesOn} from '../severity.ts'
import {addFinding, changeFinding, withdrawFinding} from './draft.actions.ts'
import {findingForm} from './draft.page.ts'
import {attachToFinding, removeFromFinding} from './files.actions.ts'

const ofEngagement = `${engagementsPath}/:id/findings`
const one = `${findingsPath}/:id`

/** Runs a change on the record named by the address. */
const change = changing(findingOf, findingPath)

/** The findings of an engagement, and what its team does with the drafts. */
export function draftRoutes(router: Routes, deps: Deps): void {
  router.get(ofEngagement, (ctx) => showFindings(ctx as Ctx, deps))
  formRoute(router, {
    path: `${ofEngagement}/new`,
    action: ofEngagement,
    show: async (ctx, formState) =>
      showFindingForm(ctx, deps, await draftedEngagement(ctx, deps, formState), formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  formRoute(router, {
    path: `${one}/edit`,
    action: one,
    show: async (ctx, formState) => showFindingForm(ctx, deps, await editable(ctx, deps, formState), formState),
    submit: (ctx) =>
      change(ctx, deps, 'finding.said.changed', (tx, id) =>
        changeFinding(tx, id, readForm(findingInput, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/withdrawal`,
    show: (ctx, formState) => showStep(ctx, deps, 'withdrawal', formState),
    submit: (ctx) =>
      change(ctx, deps, 'finding.said.withdrawn', (tx, id) =>
        withdrawFinding(tx, id, readForm(withdrawal, ctx.state.body)),
      ),
  })
  formRoute(router, {
    path: `${one}/files/new`,
    action: `${one}/files`,
    show: (ctx, formState) => showStep(ctx, deps, 'files', formState),
    submit: (ctx) => change(ctx, deps, 'finding.said.attached', (tx, id) => attachToFinding(tx, id, ctx.state.uploads)),
  })
  actionRoute(router, `${one}/files/:file/removal`, (ctx) =>
    change(ctx, deps, 'finding.said.fileRemoved', (tx, id) => removeFromFinding(tx, id, String(ctx.params.file))),
  )
}

async function draftedEngagement(ctx: Ctx, deps: Deps, {values}: FormState): Promise<EngagementTable> {
  const engagement = await inspectedEngagement(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'Finding', {unitId: engagement.unitId})) throw forbidden()
  if (isConsulting(engagement)) throw conflict('finding.problem.consulting')
  if (values === null && !takesDrafts(engagement)) throw conflict('finding.problem.notNow')
  return engagement
}

/**
 * The finding, for a form that changes it. Opens only for a draft, but a refused form is always shown again with what
 * was typed.
 */
async function editable(ctx: Ctx, deps: Deps, {values}: FormState): Promise<FindingRow> {
  const row = await findingOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'Finding', row)) throw forbidden()
  if (values === null && row.state !== 'draft') throw conflict('finding.problem.notADraft')
  return row
}

async function showFindings(ctx: Ctx, deps: Deps): Promise<void> {
  const engagement = await inspectedEngagement(ctx, deps)
  const rows = await inspectedFindingsOf(deps.db, ctx.state.caller.ability, engagement.id)
  const severities = await severitiesOn(deps.db, deps.clock.today())
  const model = engagementFindingsPage({engagement, rows, severities}, readerOf(ctx, deps))
  show(ctx, deps, 'audit/finding/index', model)
}

const isFinding = (of: EngagementTable | FindingRow): of is FindingRow => 'severity' in of

/** The form of a new or an existing finding. */
async function showFindingForm(ctx: Ctx, deps: Deps, of: EngagementTable | FindingRow, formState: FormState) {
  const {db} = deps
  const t = translatorFor(ctx)
  const {ability} = ctx.state.caller
  const row = isFinding(of) ? of : null
  const engagement = isFinding(of) ? await visibleEngagement(db, ability, of.engagementId ?? '') : of
  if (!engagement) throw notFound()
  const list = findingsOfPath(engagement.id)
  const model = findingForm(
    {
      place: {
        above: [
          {label: t('finding.engagements'), href: engagementsPath},
          {label: engagement.title, href: engagementPath(engagement.id)},
          {label: t('finding.many'), href: list},
        ],
        action: row ? findingPath(row.id) : list,
        back: row ? findingPath(row.id) : list,
        engagementTitle: engagement.title,
      },
      row,
      usualAgencyId: engagement.agencyId,
      agencies: agencyOptions(await agencies(db, ability), row?.agencyId ?? engagement.agencyId),
      severities: await severitiesOn(db, deps.clock.today()),
      papers: await papersToCite(db, engagement.id),
      cited: row ? await citedBy(db, engagement.id, row.id) : [],
    },
    formState,
    ctx.state.lang,
    t,
  )
  show(ctx, deps, 'audit/finding/form', model, formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  const {id} = await inspectedEngagement(ctx, deps)
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    findingPath(await addFinding(tx, id, readForm(findingInput, ctx.state.body))),
  )
  return {location, flash: {key: 'finding.said.drafted'}, created: true}
}

const fieldsOf = {
  withdrawal: [{name: 'reason', kind: 'textarea', label: 'finding.withdrawal.reason', max: 4000}],
  files: [{name: 'file', kind: 'file', label: 'finding.file.choose'}],
} as const

async function showStep(ctx: Ctx, deps: Deps, key: keyof typeof fieldsOf, formState: FormState): Promise<void> {
  const row = await findingOf(ctx, deps)
  if (!can(ctx.state.caller.ability, 'draft', 'Finding', row)) throw forbidden()
  if (key === 'withdrawal' && formState.values === null && row.state !== 'draft')
    throw conflict('finding.problem.notADraft')
  show(
    ctx,
    deps,
    'form',
    findingStepPage(row, {key, fields: fieldsOf[key]}, formState, translatorFor(ctx)),
    formState.status,
  )
}
