import {can, type Deps, type Translate} from '#core'
import {conflict, forbidden, orNotFound} from '#lib'
import {listRoutes} from '#services/lists'
import {type Ctx, field, formGroup, type Routes, readerOf, withdrawalForm} from '#web'
import {agencies, agencyOptions} from '../../../agencies.ts'
import {visibleEngagement} from '../../../fieldwork/engagement/engagement.store.ts'
import {engagementPath, engagementsPath, isConsulting} from '../../../fieldwork/engagement/engagement.ts'
import {inspectedEngagement} from '../../../fieldwork/team/inspected.ts'
import type {EngagementTable} from '../../../tables.ts'
import {checkFinding, findingFields, wordOptions} from '../finding.fields.ts'
import {type FindingRow, inspectedFindingsOf} from '../finding.store.ts'
import {findingPath, findingsOfPath, takesDrafts} from '../finding.ts'
import {aboutFinding, findingForms} from '../finding-forms.ts'
import {engagementFindingsPage} from '../finding-list.page.ts'
import {citedBy, papersToCite} from '../finding-reference.store.ts'
import {severitiesOn} from '../severity.ts'
import {addFinding, changeFinding, draftWithdrawal} from './draft.actions.ts'
import {withTheirs} from './draft.page.ts'
import {attachToFinding, removeFromFinding} from './files.actions.ts'

const ofEngagement = findingsOfPath(':id')
const one = findingPath(':id')

const placeIn = ({id, title}: EngagementTable, t: Translate) => ({
  lead: t('finding.form.lead', {title}),
  above: [
    {label: t('finding.engagements'), href: engagementsPath},
    {label: title, href: engagementPath(id)},
    {label: t('finding.many'), href: findingsOfPath(id)},
  ],
})

function requireDraft({state}: FindingRow): void {
  if (state !== 'draft') throw conflict('finding.problem.notADraft')
}

/** The findings of an engagement, and what its team does with the drafts. */
export function draftRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, {path: ofEngagement, view: 'audit/finding/index', page: (ctx) => loadFindings(ctx, deps)})
  const findingForm = {fields: findingFields, check: checkFinding, view: 'audit/finding/form', model: withTheirs}
  formGroup(router, deps, {messages: 'finding'})('new', {
    path: `${ofEngagement}/new`,
    postTo: ofEngagement,
    async load(ctx) {
      const engagement = await inspectedEngagement(ctx, deps)
      if (!can(ctx.state.caller.ability, 'draft', 'Finding', {unitId: engagement.unitId})) throw forbidden()
      return engagement
    },
    requireOpen(engagement) {
      if (isConsulting(engagement)) throw conflict('finding.problem.consulting')
      if (!takesDrafts(engagement)) throw conflict('finding.problem.notNow')
    },
    ...findingForm,
    widgets: ({id, agencyId}, _, ctx) => choicesFor(ctx, deps, {engagementId: id, agencyId}),
    values: ({agencyId}) => ({agencyId, papers: []}),
    suggest: ({criteria}) => ({criteria}),
    version: () => 0,
    page: (engagement, t) => ({...placeIn(engagement, t), back: findingsOfPath(engagement.id)}),
    run: (tx, {id}, input, {version}) => addFinding(tx, id, {...input, version}),
    redirect: findingPath,
    flash: 'finding.said.drafted',
    created: true,
  })

  const form = findingForms(router, deps)
  form('form.edit', {
    path: `${one}/edit`,
    postTo: one,
    requireOpen: requireDraft,
    ...findingForm,
    widgets: (row, _, ctx) => choicesFor(ctx, deps, row),
    values: async (row) => ({...row, papers: await citedBy(deps.db, row.engagementId ?? '', row.id)}),
    version: (row) => row.version,
    async page({engagementId}, t, ctx) {
      const engagement = orNotFound(await visibleEngagement(deps.db, ctx.state.caller.ability, engagementId ?? ''))
      return placeIn(engagement, t)
    },
    run: (tx, {id}, input, {version}) => changeFinding(tx, id, {...input, version}),
    flash: 'finding.said.changed',
  })
  form('withdrawal', {
    path: `${one}/withdrawal`,
    ...withdrawalForm(deps, draftWithdrawal),
    requireOpen: requireDraft,
    fields: {reason: field.textarea(4000, {label: 'finding.withdrawal.reason'})},
    ...aboutFinding,
    flash: 'finding.said.withdrawn',
  })
  form('files', {
    path: `${one}/files/new`,
    postTo: `${one}/files`,
    fields: {file: field.file({label: 'finding.file.choose'})},
    ...aboutFinding,
    run: (tx, {id}, {file}) => attachToFinding(tx, id, file),
    flash: 'finding.said.attached',
  })
  form('removeFile', {
    postTo: `${one}/files/:file/removal`,
    run: (tx, {id}, _, {param}) => removeFromFinding(tx, id, param('file')),
    flash: 'finding.said.fileRemoved',
  })
}

async function loadFindings(ctx: Ctx, deps: Deps) {
  const engagement = await inspectedEngagement(ctx, deps)
  const rows = await inspectedFindingsOf(deps.db, ctx.state.caller.ability, engagement.id)
  const severities = await severitiesOn(deps.db, deps.clock.today())
  return engagementFindingsPage({engagement, rows, severities}, readerOf(ctx, deps))
}

type Current = Pick<FindingRow, 'engagementId' | 'agencyId'> & {severity?: string}

async function choicesFor(ctx: Ctx, {db, clock}: Deps, {engagementId, agencyId, severity}: Current) {
  const papers = await papersToCite(db, engagementId ?? '')
  const options = papers.map(({id, reference, title}) => ({value: id, label: `${reference} ${title}`}))
  return {
    severity: {options: wordOptions(await severitiesOn(db, clock.today()), severity)},
    agencyId: {options: agencyOptions(await agencies(db, ctx.state.caller.ability), agencyId)},
    papers: options.length > 0 ? {options} : null,
  }
}
