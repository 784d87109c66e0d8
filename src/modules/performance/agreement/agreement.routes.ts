import {can, canSome, type Deps, transact} from '#core'
import {forbidden, idPattern, notFound} from '#lib'
import {directoryFor} from '#modules/personnel'
import {signedSides} from '#services/approvals'
import {filesFor} from '#services/files'
import {timelineFor} from '#services/history'
import {fiscalYearOf} from '#thai'
import {type Ctx, callerOf, type Done, type FormState, formRoute, panelsOf, queryOf, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {frameworks, levels} from '../framework/framework.ts'
import {draftOf} from '../indicator/draft.actions.ts'
import {indicatorsOf, ownersOf} from '../indicator/indicator.store.ts'
import {resultsOf} from '../indicator/result.store.ts'
import {papersOf} from '../papers-open.store.ts'
import {type PageReader, readerOf} from '../reader.ts'
import {latestScores, reportsOf} from '../report/report.store.ts'
import {draftAgreement} from './agreement.actions.ts'
import {agreementPage} from './agreement.page.ts'
import {agreedYears, agreementsFound, countAgreements} from './agreement.store.ts'
import {agreementPath, agreementSubject, agreementsPath, newAgreement} from './agreement.ts'
import {agreementOf} from './agreement-of.routes.ts'
import {agreementsPage, listedStates, newAgreementPage} from './agreements.page.ts'
import {changesOf} from './change.store.ts'

const pageSize = 50

export function agreementRoutes(router: Routes, deps: Deps): void {
  router.get(agreementsPath, (ctx) => showAgreements(ctx as Ctx, deps))
  formRoute(router, {
    path: `${agreementsPath}/new`,
    action: agreementsPath,
    show: (ctx, formState) => showNew(ctx, deps, formState),
    submit: (ctx) => submitNew(ctx, deps),
  })
  router.get(`${agreementsPath}/:id`, (ctx) => showAgreement(ctx as Ctx, deps))
}

const requestedYear = (ctx: Ctx, deps: Deps): number => {
  const asked = Number(queryOf(ctx).year)
  return Number.isInteger(asked) && asked > 2500 && asked < 2700 ? asked : fiscalYearOf(deps.clock.today())
}

async function showAgreements(ctx: Ctx, deps: Deps): Promise<void> {
  const reader = readerOf(ctx, deps)
  const {ability} = reader
  if (!canSome(ability, 'read', 'Agreement')) throw notFound()
  const {framework, state, q = '', after = ''} = queryOf(ctx)
  const filter = {
    fiscalYear: requestedYear(ctx, deps),
    framework: frameworks.find((each) => each.framework === framework)?.framework ?? null,
    state: listedStates.find((each) => each === state) ?? null,
    text: q.trim().slice(0, 100),
  }
  const place = idPattern.test(after) ? after : null
  const found = await agreementsFound(deps.db, ability, {...filter, after: place, most: pageSize + 1})
  const rows = found.slice(0, pageSize)
  const scores = await latestScores(
    deps.db,
    rows.map(({id}) => id),
  )
  const years = [...new Set([filter.fiscalYear, ...(await agreedYears(deps.db, ability))])].sort((a, b) => b - a)
  const total = await countAgreements(deps.db, ability, filter)
  const read = {rows, scores, years, filter, after: place, more: found.length > pageSize, total}
  show(ctx, deps, 'performance/agreement/index', agreementsPage(read, reader))
}

/** Open units for which the reader may draft an agreement of at least one level. */
async function unitsToDraft(deps: Deps, {ability}: PageReader) {
  const units = [...(await directoryFor(deps.db, ability)).values()].filter(({closedOn}) => closedOn === null)
  return units
    .filter(({id}) => levels.some((level) => can(ability, 'draft', 'Agreement', {unitId: id, level, officialId: null})))
    .map(({id, label}) => ({value: id, label}))
}

async function showNew(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const reader = readerOf(ctx, deps)
  if (!canSome(reader.ability, 'draft', 'Agreement')) throw forbidden()
  const units = await unitsToDraft(deps, reader)
  show(ctx, deps, 'form', newAgreementPage(units, requestedYear(ctx, deps), formState, reader), formState.status)
}

async function submitNew(ctx: Ctx, deps: Deps): Promise<Done> {
  if (!canSome(ctx.state.caller.ability, 'draft', 'Agreement')) throw forbidden()
  const location = await transact(deps, callerOf(ctx), async (tx) =>
    agreementPath(await draftAgreement(tx, deps, readForm(newAgreement, ctx.state.body))),
  )
  return {location, flash: {key: 'agreement.said.drafted'}, created: true}
}

async function showAgreement(ctx: Ctx, deps: Deps): Promise<void> {
  const {caller, lang} = ctx.state
  const reader = readerOf(ctx, deps)
  const row = await agreementOf(ctx, deps)
  const {db} = deps
  const indicators = await indicatorsOf(db, row.id)
  const draft = await draftOf(db, row)
  const read = {
    row,
    indicators,
    draft,
    results: await resultsOf(db, row.id),
    reports: await reportsOf(db, row.id),
    changes: await changesOf(db, row.id),
    owners: await ownersOf(db, [...indicators, ...(draft?.indicators ?? [])]),
    sides: row.decisionId === null || row.makerSignedOn === null ? [] : await signedSides(db, row.decisionId),
    papers: await papersOf(deps.db, reader.ability, agreementSubject, row.id),
    files: await filesFor(deps, agreementSubject, row.id, reader.t),
    panels: await panelsOf(deps, caller, {subject: agreementSubject, id: row.id}, lang),
    history: await timelineFor(deps, caller, agreementSubject, row.id, lang),
  }
  show(ctx, deps, 'performance/agreement/show', agreementPage(read, reader))
}
