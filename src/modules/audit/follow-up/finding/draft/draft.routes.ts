import {can, canSome, type Deps, type Translate} from '#core'
import {conflict, forbidden, invalidField, orNotFound} from '#lib'
import {
  findingFromResultsPath,
  linkResultsToFinding,
  loadBreachesForNewFinding,
  maxBreachesPerFinding,
} from '#modules/compliance'
import {serveList} from '#services/lists'
import {createFormProposals, readProposalAnswers} from '#services/proposed-texts'
import {formatDay} from '#thai'
import {
  buildCheckboxListPage,
  bulkSelectionFields,
  type Ctx,
  field,
  formGroup,
  type PageRouteRegistrar,
  pageHead,
  parseQueryParams,
  type Routes,
  readPageOffset,
  requireSelectedRows,
  toRowSelection,
  translatorFor,
  validateRowSelection,
  withdrawalForm,
  withQuery,
} from '#web'
import {agencyOptions, listAuditableAgencies} from '../../../agencies.ts'
import {ledgerFindingTexts, saveLedgerFindingTexts} from '../../../analytics/analysis/ledger-finding.texts.ts'
import {engagements, findVisibleEngagement} from '../../../fieldwork/engagement/engagement.store.ts'
import {engagementPath, engagementsPath, isConsulting} from '../../../fieldwork/engagement/engagement.ts'
import {loadInspectableEngagement} from '../../../fieldwork/team/finding-access.ts'
import type {EngagementTable, FindingTable} from '../../../tables.ts'
import {loadFindingCategories} from '../category/category.store.ts'
import {
  buildOfficeDefinedOptions,
  findingFields,
  findingTitleField,
  severityField,
  validateFindingAmounts,
} from '../finding.fields.ts'
import {engagementFindingList} from '../finding.list.ts'
import type {FindingRow} from '../finding.store.ts'
import {acceptsDraftFindings, engagementFindingsPath, findingPath} from '../finding.ts'
import {createFindingFormGroup, findingFormOptions} from '../finding-forms.ts'
import {listCitableWorkingPapers, listCitedPaperIds} from '../finding-reference.store.ts'
import {copyChangesToSiblings, listSiblingDrafts} from '../multi-agency/multi-agency.actions.ts'
import {repeatFindingWidget} from '../repeat.store.ts'
import {isHighestSeverity, loadSeverityLevels} from '../severity.ts'
import {
  addFinding,
  attachFindingFile,
  changeFinding,
  draftFindingWithdrawal,
  removeFindingFile,
} from './draft.actions.ts'
import {buildFindingFormModel} from './draft.page.ts'

type Breach = Awaited<ReturnType<typeof loadBreachesForNewFinding>>[number]

/**
 * The maximum length of a generated text. It is below the finding form's limit of 8,000 characters, so that the auditor
 * can add more.
 */
const maxCharacters = 7000

function formatNumberedList(texts: readonly string[]): string {
  const lines = texts.length > 1 ? texts.map((text, at) => `${at + 1}. ${text}`) : texts
  let length = 0
  const fitting = lines.filter((line) => {
    length += line.length + 2
    return length <= maxCharacters
  })
  const left = lines.length - fitting.length
  return [...fitting, ...(left > 0 ? [`และอีก ${left} รายการ`] : [])].join('\n')
}

const joined = (...parts: (string | null)[]) => parts.filter(Boolean).join(' ')

/**
 * Generates a finding's criteria, condition and recommendation from compliance breaches. Cause and effect are left to
 * the auditor's judgement.
 */
function buildFindingParts(breaches: readonly Breach[]) {
  const rules = [...new Map(breaches.map((breach) => [breach.ruleId, breach])).values()]
  const criterion = ({rule, citation, doubt}: Breach) =>
    joined(`${rule.title}:`, citation.instrument, citation.clause, doubt && `(${doubt})`)
  const condition = ({record, sentence, heading, exceptedUntil: until}: Breach) =>
    joined(`${record.label}:`, sentence ?? heading, until && `(มีข้อยกเว้นถึงวันที่ ${formatDay(until, 'th', 'long')})`)
  return {
    criteria: formatNumberedList(rules.map(criterion)),
    conditionFound: formatNumberedList(breaches.map(condition)),
    recommendation: formatNumberedList(rules.map(({remedy}) => remedy)),
  }
}

/** The form that drafts a finding from breaches found by the compliance checks. */
export const findingFromResultsRoutes: PageRouteRegistrar = (router, deps) =>
  formGroup(router, deps, {messages: 'resultFinding'})('new', {
    path: findingFromResultsPath,
    async load({state, query}: Ctx) {
      const {ability} = state.caller
      if (!canSome(ability, 'draft', 'Finding')) throw forbidden()
      const running = await engagements.all(deps.db, ability).where('closedOn', 'is', null).orderBy('id').execute()
      const open = running.filter((each) => acceptsDraftFindings(each) && !isConsulting(each))
      // Load the breaches in Thai for every user, because their text goes into the finding.
      return {open, breaches: await loadBreachesForNewFinding(deps, ability, query, 'th')}
    },
    fields: {
      ...bulkSelectionFields,
      engagementId: field.reference({help: true}),
      title: findingTitleField,
      severity: severityField,
    },
    widgets: async ({open}) => ({
      engagementId: {options: open.map(({id, title}) => ({value: id, label: title}))},
      severity: {options: buildOfficeDefinedOptions(await loadSeverityLevels(deps.db, deps.clock.today()))},
    }),
    suggest: ({breaches: [first, ...others]}) =>
      first && others.every(({ruleId}) => ruleId === first.ruleId)
        ? {all: others.length === 0, title: first.heading.slice(0, 240)}
        : null,
    check: validateRowSelection,
    view: 'ticks',
    model({open, breaches}, shown, ctx) {
      const t = translatorFor(ctx)
      const title = t('resultFinding.form.new.title')
      const place = {
        ...pageHead(title, {label: t('compliance.result.list.title'), href: '/compliance/results'}),
        lead: t(open.length > 0 ? 'resultFinding.form.new.lead' : 'resultFinding.noEngagement', {
          most: maxBreachesPerFinding,
        }),
        address: withQuery(findingFromResultsPath, {...parseQueryParams(ctx), from: null}),
        tabs: [],
        heads: ['compliance.result.of', 'compliance.result.breachTitle', 'compliance.result.found'],
        none: t('resultFinding.none'),
        act: open.length > 0 ? {verb: t('resultFinding.form.new.submit'), total: breaches.length} : null,
      }
      const rows = breaches.map(({id, href, record, unit, heading, sentence}) => ({
        id,
        href,
        name: record.label,
        under: unit?.name ?? null,
        cells: [heading, sentence ?? ''],
      }))
      return buildCheckboxListPage(place, rows.slice(readPageOffset(ctx)), readPageOffset(ctx), shown, t)
    },
    async run(tx, {open, breaches}, {engagementId, title, severity, ...ticks}) {
      const agencyId = open.find(({id}) => id === engagementId)?.agencyId
      if (!agencyId) throw invalidField('engagementId', 'form.choiceUnknown')
      const ticked = requireSelectedRows(breaches, toRowSelection(ticks))
      const empty = {seriousNotedOn: null, owner: null, dueOn: null, papers: [], version: 0}
      const id = await addFinding(tx, engagementId, {...empty, ...buildFindingParts(ticked), title, severity, agencyId})
      await linkResultsToFinding(tx, id, ticked)
      return id
    },
    redirect: findingPath,
    flash: 'finding.said.drafted',
    created: true,
  })

const engagementFindingsRoute = engagementFindingsPath(':id')
const findingRoute = findingPath(':id')

const leadAndCrumbs = ({id, title}: EngagementTable, t: Translate) => ({
  lead: t('finding.form.lead', {title}),
  above: [
    {label: t('finding.engagements'), href: engagementsPath},
    {label: title, href: engagementPath(id)},
    {label: t('finding.many'), href: engagementFindingsPath(id)},
  ],
})

function requireDraft({state}: FindingRow): void {
  if (state !== 'draft') throw conflict('finding.problem.notADraft')
}

/** Routes that list an engagement's findings, and create, edit and withdraw drafts. */
export function findingDraftRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, engagementFindingList)
  const findingForm = {
    fields: findingFields,
    check: validateFindingAmounts,
    view: 'audit/finding/form',
    model: buildFindingFormModel,
  }
  formGroup(router, deps, {messages: 'finding'})('new', {
    path: `${engagementFindingsRoute}/new`,
    postTo: engagementFindingsRoute,
    async load(ctx) {
      const engagement = await loadInspectableEngagement(ctx, deps)
      if (!can(ctx.state.caller.ability, 'draft', 'Finding', {unitId: engagement.unitId})) throw forbidden()
      return engagement
    },
    requireOpen(engagement) {
      if (isConsulting(engagement)) throw conflict('finding.problem.consulting')
      if (!acceptsDraftFindings(engagement)) throw conflict('finding.problem.notNow')
    },
    ...findingForm,
    widgets: ({id, agencyId}, _, ctx) => loadFindingFormWidgets(ctx, deps, {engagementId: id, agencyId}),
    values: ({agencyId}) => ({agencyId, papers: []}),
    suggest: ({criteria}) => ({criteria}),
    version: () => 0,
    page: (engagement, t) => ({...leadAndCrumbs(engagement, t), back: engagementFindingsPath(engagement.id)}),
    run: (tx, {id}, input, {version}) => addFinding(tx, id, {...input, version}),
    redirect: findingPath,
    flash: 'finding.said.drafted',
    created: true,
  })

  const form = createFindingFormGroup(router, deps)
  form('form.edit', {
    path: `${findingRoute}/edit`,
    postTo: findingRoute,
    requireOpen: requireDraft,
    ...findingForm,
    fields: {
      ...findingFields,
      onlyThis: field.checkbox({label: 'commonFinding.field.onlyThis', help: 'commonFinding.help.onlyThis'}),
    },
    widgets: async (row, _, ctx) => ({
      ...(await loadFindingFormWidgets(ctx, deps, row)),
      onlyThis: (await listSiblingDrafts(deps.db, row)).length > 0 ? {} : null,
    }),
    proposes: createFormProposals<FindingTable, FindingRow>(deps, ledgerFindingTexts),
    merges: true,
    values: async (row) => ({...row, papers: await listCitedPaperIds(deps.db, row.engagementId ?? '', row.id)}),
    version: (row) => row.version,
    async page({engagementId}, t, ctx) {
      const engagement = orNotFound(await findVisibleEngagement(deps.db, ctx.state.caller.ability, engagementId ?? ''))
      return leadAndCrumbs(engagement, t)
    },
    async run(tx, row, {onlyThis, ...input}, {version, ctx}) {
      const texts = await saveLedgerFindingTexts(tx, deps, row, input, readProposalAnswers(ctx))
      await changeFinding(tx, row.id, {...input, ...texts, version})
      if (!onlyThis) await copyChangesToSiblings(tx, row)
    },
    flash: 'finding.said.changed',
  })
  form('withdrawal', {
    path: `${findingRoute}/withdrawal`,
    ...withdrawalForm(deps, draftFindingWithdrawal),
    requireOpen: requireDraft,
    fields: {reason: field.textarea(4000, {label: 'finding.withdrawal.reason'})},
    ...findingFormOptions,
    flash: 'finding.said.withdrawn',
  })
  form('files', {
    path: `${findingRoute}/files/new`,
    postTo: `${findingRoute}/files`,
    fields: {file: field.file({label: 'finding.file.choose'})},
    ...findingFormOptions,
    run: (tx, {id}, {file}) => attachFindingFile(tx, id, file),
    flash: 'finding.said.attached',
  })
  form('removeFile', {
    postTo: `${findingRoute}/files/:file/removal`,
    run: (tx, {id}, _, {param}) => removeFindingFile(tx, id, param('file')),
    flash: 'finding.said.fileRemoved',
  })
}

type Current = Pick<FindingRow, 'engagementId' | 'agencyId'> &
  Partial<Pick<FindingRow, 'severity' | 'category' | 'repeatOf' | 'ownCondition' | 'commonId'>>

export async function loadFindingFormWidgets(ctx: Ctx, {db, clock}: Deps, current: Current) {
  const {engagementId, agencyId, severity, category, repeatOf} = current
  const papers = await listCitableWorkingPapers(db, engagementId ?? '')
  const options = papers.map(({id, reference, title}) => ({value: id, label: `${reference} ${title}`}))
  const severities = await loadSeverityLevels(db, clock.today())
  return {
    severity: {options: buildOfficeDefinedOptions(severities, severity)},
    category: {options: buildOfficeDefinedOptions(await loadFindingCategories(db, clock.today()), category)},
    seriousNotedOn: {
      shownIf: {field: 'severity', is: severities.filter((each) => isHighestSeverity(each, severities))},
    },
    agencyId: {options: agencyOptions(await listAuditableAgencies(db), agencyId)},
    repeatOf: await repeatFindingWidget(db, ctx.state.caller.ability, {engagementId, agencyId, repeatOf}),
    ownCondition: current.commonId || current.ownCondition ? {} : null,
    papers: options.length > 0 ? {options} : null,
  }
}
