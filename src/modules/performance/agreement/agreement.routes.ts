import {type Caller, can, canSome, type Deps} from '#core'
import {forbidden, once} from '#lib'
import {unitDirectory} from '#modules/personnel'
import {listPartySignatures} from '#services/approvals'
import {listFileViews} from '#services/files'
import {loadTimeline} from '#services/history'
import {serveList} from '#services/lists'
import {listPaperEntries} from '#services/signatures'
import {fiscalYearOf} from '#thai'
import {type Ctx, formGroup, getPageViewerContext, loadRecordPanels, parseQueryParams, type Routes, show} from '#web'
import {readYearFilter} from '#web/fields'
import {listApprovalRequestsWithAccess} from '../approval-requests.store.ts'
import {loadCascadeDeviations} from '../cascade/negotiation.store.ts'
import {scoreAgreements} from '../dashboard/scoring.ts'
import {loadAgreementScoringData} from '../dashboard/year.store.ts'
import {type AgreementLevel, agreementLevels, frameworkName} from '../framework/framework.ts'
import {loadIndicatorBaselines} from '../indicator/baseline.store.ts'
import {findAgreementDraft} from '../indicator/indicator.actions.ts'
import {listAgreementIndicators, loadIndicatorOwnerNames} from '../indicator/indicator.store.ts'
import {listReadableResults} from '../report/report.read.ts'
import {listAgreementReports} from '../report/report.store.ts'
import {draftAgreement} from './agreement.actions.ts'
import {newAgreementFields} from './agreement.fields.ts'
import {agreementList} from './agreement.list.ts'
import {agreementPage} from './agreement.page.ts'
import {agreementKinds, agreementPath, agreementSubject, agreementsPath, isPersonalAgreementLevel} from './agreement.ts'
import {listAgreementChanges} from './change.store.ts'
import {loadRequestedAgreement} from './load-agreement.routes.ts'
import {createAgreementPartyFinder} from './parties.ts'

export function agreementRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, agreementList)
  const form = formGroup(router, deps, {
    messages: 'agreement',
    keyOf: () => 'agreement.new',
    above: (_, t) => [{label: t('agreement.many'), href: agreementsPath}],
  })
  form('new', {
    path: `${agreementsPath}/new`,
    postTo: agreementsPath,
    load({state: {caller}}) {
      if (!canSome(caller.ability, 'draft', 'Agreement')) throw forbidden()
      return {choices: once(() => listDraftOptions(deps, caller))}
    },
    fields: newAgreementFields,
    async widgets({choices}, t, {state}) {
      const {units, kinds} = await choices()
      const options = kinds.map(({value, framework, level}) => ({
        value,
        label: frameworkName(framework, state.lang),
        help: t(`agreement.level.${level}`),
      }))
      return {kind: {options}, ...(units.length > 0 ? {unitId: {options: units}} : {unitId: null, official: null})}
    },
    async values({choices}, ctx) {
      const {units, kinds} = await choices()
      const only = (options: {value: string}[]) => (options.length === 1 ? options[0]?.value : null)
      return {kind: only(kinds), fiscalYear: requestedYear(ctx, deps), unitId: only(units)}
    },
    run: (tx, _, input) => draftAgreement(tx, deps, input),
    redirect: agreementPath,
    flash: 'agreement.said.drafted',
    created: true,
  })
  router.get(`${agreementsPath}/:id`, (ctx) => showAgreement(ctx, deps))
}

const requestedYear = (ctx: Ctx, deps: Deps): number =>
  readYearFilter(parseQueryParams(ctx)) ?? fiscalYearOf(deps.clock.today())

/**
 * Lists the active units and the types of agreement for which the user may create a draft. An official without a role
 * can draft only their own agreement.
 */
async function listDraftOptions({db}: Deps, {ability, actor}: Caller) {
  const mayDraft = (level: AgreementLevel, unitId: string, officialId: string | null = null) =>
    (officialId === null || isPersonalAgreementLevel(level)) &&
    can(ability, 'draft', 'Agreement', {unitId, level, officialId})
  const units = [...(await unitDirectory(db)).values()]
    .filter(({id, closedOn}) => closedOn === null && agreementLevels.some((level) => mayDraft(level, id)))
    .map(({id, label}) => ({value: id, label}))
  const kinds = agreementKinds.filter(
    ({level}) => units.some(({value}) => mayDraft(level, value)) || mayDraft(level, '', actor.officialId),
  )
  return {units, kinds}
}

async function showAgreement(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const reader = getPageViewerContext(ctx, deps)
  const row = await loadRequestedAgreement(ctx, deps)
  const {db} = deps
  const indicators = await listAgreementIndicators(db, row.id)
  const draft = await findAgreementDraft(db, row)
  const reports = await listAgreementReports(db, row.id)
  const read = await loadAgreementScoringData(db, reader.ability, {ids: [row.id]})
  const data = {
    row,
    scored: scoreAgreements(read, reader.today)[0],
    indicators,
    draft,
    results: await listReadableResults(db, reader.ability, row, reports),
    reports,
    outdated: read.outdated,
    changes: await listAgreementChanges(db, row.id),
    deviations: await loadCascadeDeviations(db, row.id, reader.t),
    owners: await loadIndicatorOwnerNames(db, [...indicators, ...(draft?.indicators ?? [])]),
    baselines: await loadIndicatorBaselines(
      db,
      row,
      [...indicators, ...(draft?.change ? draft.indicators : [])],
      reader,
    ),
    partyProblems: row.state === 'draft' ? await createAgreementPartyFinder(deps, db).problems(row) : [],
    sides: row.decisionId === null || row.makerSignedOn === null ? [] : await listPartySignatures(db, row.decisionId),
    papers: await listApprovalRequestsWithAccess(deps.db, reader.ability, agreementSubject, row.id),
    files: await listFileViews(deps, agreementSubject, row.id, reader.t),
    marks: await listPaperEntries(db, {subject: agreementSubject, id: row.id}),
    panels: await loadRecordPanels(deps, caller, {subject: agreementSubject, id: row.id}, lang),
    history: await loadTimeline(deps, caller, agreementSubject, row.id, lang),
  }
  show(ctx, deps, 'performance/agreement/show', agreementPage(data, reader))
}
