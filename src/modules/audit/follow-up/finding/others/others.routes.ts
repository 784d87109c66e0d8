import {type Action, can, type Deps, type Translate} from '#core'
import {conflict, forbidden, idPattern, notFound} from '#lib'
import {buildUnfulfilledDutyRoundDropdown, preselectDutyRoundFromQuery} from '#modules/compliance'
import {fiscalYearOf, formatFiscalYear} from '#thai'
import {type Ctx, field, formGroup, parseQueryParams, type Routes, withdrawalForm} from '#web'
import {agenciesById} from '../../../agencies.ts'
import {requireOwnAuditUnit} from '../../../own-unit.ts'
import {loadFindingCategories} from '../category/category.store.ts'
import {buildFindingFormModel} from '../draft/draft.page.ts'
import {buildOfficeDefinedOptions} from '../finding.fields.ts'
import {listFindingProblems} from '../finding.invariants.ts'
import {loadRequestedFinding} from '../finding.routes.ts'
import {findings} from '../finding.store.ts'
import {findingPath} from '../finding.ts'
import {buildFindingFormCrumbs, findingsBoardCrumb} from '../finding-forms.ts'
import {assertFindingInFollowUp} from '../follow-up/follow-up.actions.ts'
import {loadFindingDutyPeriods} from '../rule-subject/rule-subject.rounds.ts'
import {loadSeverityLevels} from '../severity.ts'
import type {FindingTable} from '../tables.ts'
import {
  correctExternalFinding,
  externalAuditorReplyWithdrawal,
  recordReplyToExternalAuditor,
  registerExternalFinding,
} from './others.actions.ts'
import {resolveAuditorGeneralDemandDeadlines} from './others.demand.ts'
import {
  externalAuditorReplyFields,
  externalFindingCorrectionFields,
  externalFindingFields,
  legacyFindingSourceField,
  validateExternalFindingDates,
} from './others.fields.ts'
import {
  findVisibleAuditableArea,
  listAuditableAreasSince,
  listFindingsOfSameLetter,
  listRepliesToExternalAuditor,
} from './others.store.ts'
import {
  areExternalRepliesOver,
  externalFindingsPath,
  externalReplyDueOn,
  findLastReplyToExternalAuditor,
  validateNextReplyDate,
} from './others.ts'

const findingRoute = findingPath(':id')

/**
 * Registers the routes for findings made by other bodies. Call this before registering the routes of a single finding,
 * whose `:id` would also match these addresses.
 */
export function externalFindingRoutes(router: Routes, deps: Deps): void {
  formGroup(router, deps, {
    messages: 'finding',
    keyOf: () => 'followUp.otherForm',
    above: (_, t) => [findingsBoardCrumb(t)],
  })('new', {
    path: `${externalFindingsPath}/new`,
    postTo: externalFindingsPath,
    load: (ctx) => loadRegistrationContext(ctx, deps),
    fields: externalFindingFields,
    widgets: ({before}, t, ctx) => loadOtherFindingOptions(ctx, deps, t, before),
    values({before}) {
      if (!before) return null
      const {source, sourceLetter, issuedOn, receivedOn, replyDueOn, agencyId, auditableId} = before
      return {source, sourceLetter, issuedOn, receivedOn, replyDueOn, agencyId, auditableId}
    },
    check: validateExternalFindingDates,
    run: async (tx, {unitId}, {files, ...input}) =>
      registerExternalFinding(
        tx,
        unitId,
        {...input, ...(await resolveAuditorGeneralDemandDeadlines(deps, tx.db, input, null))},
        files,
      ),
    redirect: findingPath,
    flash: 'followUp.said.registered',
    created: true,
  })

  const loadOther = (action: Action<'Finding'>) => async (ctx: Ctx) => {
    const row = await loadRequestedFinding(ctx, deps)
    if (row.engagementId !== null) throw notFound()
    if (!can(ctx.state.caller.ability, action, 'Finding', row)) throw forbidden()
    return row
  }
  const form = formGroup<FindingTable>(router, deps, {
    messages: 'finding',
    keyOf: (name) => `others.${name}`,
    load: loadOther('follow-up'),
    above: buildFindingFormCrumbs,
  })
  form('correction', {
    path: `${findingRoute}/correction`,
    load: loadOther('draft'),
    requireOpen: assertFindingInFollowUp,
    fields: externalFindingCorrectionFields,
    adapt: ({source}) => (source === 'own' ? {source: legacyFindingSourceField} : {}),
    widgets: (row, t, ctx) => loadOtherFindingOptions(ctx, deps, t, row, row),
    values: (row) => row,
    version: (row) => row.version,
    page: ({title}, t) => ({
      title: t('followUp.otherForm.correction'),
      lead: t('followUp.otherForm.correctionLead', {title}),
      verb: t('followUp.otherForm.submit'),
    }),
    view: 'audit/finding/form',
    model: buildFindingFormModel,
    check: validateExternalFindingDates,
    async run(tx, {id, dueOn}, input, {version}) {
      const repliedOn = findLastReplyToExternalAuditor(await listRepliesToExternalAuditor(tx.db, [id]))?.sentOn ?? null
      await correctExternalFinding(tx, id, {
        ...input,
        ...(await resolveAuditorGeneralDemandDeadlines(deps, tx.db, input, repliedOn, dueOn)),
        version,
      })
    },
    flash: 'followUp.said.corrected',
  })
  form('reply', {
    path: `${findingRoute}/source-reply`,
    fields: externalAuditorReplyFields,
    async widgets(row, t) {
      const options = (await listFindingsOfSameLetter(deps.db, row)).map(({id, title}) => ({value: id, label: title}))
      return {
        also: options.length > 0 ? {options} : null,
        ...(areExternalRepliesOver(row) && {nextDueOn: null}),
        ...buildUnfulfilledDutyRoundDropdown(await loadFindingDutyPeriods(deps, row, 'demandReport'), t),
      }
    },
    async suggest(row, ctx) {
      return {
        also: (await listFindingsOfSameLetter(deps.db, row))
          .filter((other) => externalReplyDueOn(other) !== null)
          .map(({id}) => id),
        ...preselectDutyRoundFromQuery(await loadFindingDutyPeriods(deps, row, 'demandReport'), ctx),
      }
    },
    version: (row) => row.version,
    lead: (row, t) => ({source: t(`followUp.source.${row.source}`), letter: row.sourceLetter ?? ''}),
    page: (_, t) => ({verb: t('others.reply.title')}),
    async check(input, {id}) {
      const reply = input.sentOn ? [{id: '', day: input.sentOn, field: 'sentOn'}] : []
      const context = {db: deps.db, today: deps.clock.today()}
      const problems = await listFindingProblems(context, id, ({acts}) => ({acts: [...acts, ...reply]}))
      return [...problems.map((problem) => ({...problem, field: 'sentOn'})), ...validateNextReplyDate(input)]
    },
    run: (tx, {id}, {files, ...input}, {version}) =>
      recordReplyToExternalAuditor(tx, deps, id, {...input, version}, files),
    flash: 'others.said.replied',
  })
  form('withdrawal', {
    path: `${findingRoute}/source-reply/withdrawal`,
    ...withdrawalForm(deps, externalAuditorReplyWithdrawal),
    fields: {reason: field.textarea(2000, {label: 'others.withdrawal.reason', rows: 3})},
    async lead({id}) {
      const last = findLastReplyToExternalAuditor(await listRepliesToExternalAuditor(deps.db, [id]))
      if (!last) throw conflict('others.problem.noReply')
      return {letter: last.letter, day: last.sentOn}
    },
    page: (_, t) => ({verb: t('others.withdrawal.title')}),
    flash: 'others.said.withdrawn',
  })
}

/**
 * Loads the context of the form that registers another body's finding. `before` is an earlier finding from the same
 * letter, and prefills the letter's details.
 */
async function loadRegistrationContext(ctx: Ctx, {db}: Deps) {
  const {ability} = ctx.state.caller
  const unit = await requireOwnAuditUnit(db, ability, 'draft', 'Finding')
  if (!can(ability, 'draft', 'Finding', {unitId: unit.id})) throw forbidden()
  const {letterOf} = parseQueryParams(ctx)
  const found = letterOf && idPattern.test(letterOf) ? await findings.one(db, ability, letterOf) : undefined
  return {unitId: unit.id, before: found?.engagementId === null ? found : undefined}
}

/**
 * The number of earlier fiscal years whose auditable areas the form also offers, because other bodies audit past years.
 */
const yearsBack = 3

async function loadOtherFindingOptions(
  ctx: Ctx,
  {db, clock}: Deps,
  t: Translate,
  row: FindingTable | undefined,
  current?: FindingTable,
) {
  const {ability} = ctx.state.caller
  const agencies = await agenciesById(db)
  const offered = await listAuditableAreasSince(db, ability, fiscalYearOf(clock.today()) - yearsBack)
  const chosen = await findVisibleAuditableArea(db, ability, row?.auditableId ?? null)
  const byOffice = Map.groupBy(agencies.values(), ({officeId}) => officeId)
  function listAgenciesOfSameOffice(id: string): string[] {
    const agency = agencies.get(id)
    return agency ? (byOffice.get(agency.officeId) ?? []).map((each) => each.id) : []
  }
  const subjects = [...(chosen ? [chosen] : []), ...offered.filter(({id}) => id !== chosen?.id)].map((subject) => ({
    value: subject.id,
    label: `${subject.name} · ${agencies.get(subject.agencyId)?.name ?? ''} (${formatFiscalYear(subject.fiscalYear, ctx.state.lang, 'short')})`,
    onlyIf: {field: 'agencyId', is: ['', ...listAgenciesOfSameOffice(subject.agencyId)]},
  }))
  // A letter of an earlier year can concern an office that has closed since. Such offices are listed last.
  const offices = [...agencies.values()]
    .sort((one, other) => Number(one.closedOn !== null) - Number(other.closedOn !== null))
    .map(({id, name, closedOn}) => ({
      value: id,
      label: closedOn ? t('audit.longTerm.item.agencyClosed', {name}) : name,
    }))
  return {
    agencyId: {options: offices},
    auditableId: {options: subjects, ...(subjects.length === 0 && {help: 'auditPaper.help.noSubjects'})},
    severity: {options: buildOfficeDefinedOptions(await loadSeverityLevels(db, clock.today()), current?.severity)},
    category: {options: buildOfficeDefinedOptions(await loadFindingCategories(db, clock.today()), current?.category)},
  }
}
