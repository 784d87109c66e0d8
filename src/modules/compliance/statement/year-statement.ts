// Finds the statement that a request for a year gets, and sends its workbook. Pages and the API share it.
import {can, type Deps} from '#core'
import {type Ctx, parseQueryParams, translatorFor} from '#web'
import {findRootUnitId} from '../office-parameter.store.ts'
import {describeStatementState} from './edition.page.ts'
import {listStatementEditions, statementEditions} from './edition.store.ts'
import {
  formatStatementEditionTitle,
  parseStatementRemedies,
  type StatementEdition,
  statementSubject,
} from './edition.ts'
import {loadOfficeWideStatementFigures, loadStatementFiguresForUser, requireComplianceYear} from './figures.ts'
import {loadStatementEditionFigures} from './statement.paper.ts'
import {sendStatementWorkbook} from './workbook.ts'

/**
 * Chooses which compliance statement to show for the year in the URL. Users who may read the office's full statement
 * get its latest signed version, or the draft if none is signed. Other users get an extract limited to what they may
 * see. Anyone can request that extract with `?scope=own`.
 */
export async function loadYearStatement(ctx: Ctx, deps: Deps) {
  const {db} = deps
  const {ability} = ctx.state.caller
  const period = await requireComplianceYear(deps, db, ctx.params.year)
  const unitId = (await findRootUnitId(db)) ?? ''
  const isExtract = parseQueryParams(ctx).scope === 'own' || !can(ability, 'read', statementSubject, {unitId})
  const editions = isExtract ? [] : await listStatementEditions(db, period.year)
  const shown = editions.find(({state}) => state === 'signed') ?? editions[0]
  return {
    unitId,
    isExtract,
    edition: shown && (await statementEditions.require(db, ability, shown.id, 'read')),
    readFigures: () =>
      isExtract
        ? loadStatementFiguresForUser(deps, ability, period)
        : loadOfficeWideStatementFigures(deps, db, period.year),
  }
}

export async function exportYearStatement(ctx: Ctx, deps: Deps): Promise<void> {
  const {isExtract, edition, readFigures} = await loadYearStatement(ctx, deps)
  if (edition) return exportStatementEdition(ctx, deps, edition)
  const t = translatorFor(ctx)
  const figures = await readFigures()
  await sendStatementWorkbook(ctx, deps, {
    name: t(isExtract ? 'statement.extractTitle' : 'statement.title', {year: figures.year}),
    status: t(isExtract ? 'statement.extractNotice' : 'statement.state.draft'),
    figures,
    remedies: {},
  })
}

/** Finds the latest signed edition that replaces this one, and the values for the message that says so. */
export async function findReplacingEdition({db}: Deps, {fiscalYear, edition}: StatementEdition) {
  const later = (await listStatementEditions(db, fiscalYear)).find(
    (each) => each.edition > edition && each.state === 'signed',
  )
  return later && {id: later.id, values: {edition: later.edition, day: later.signedOn ?? ''}}
}

export async function exportStatementEdition(ctx: Ctx, deps: Deps, row: StatementEdition): Promise<void> {
  const t = translatorFor(ctx)
  const later = await findReplacingEdition(deps, row)
  await sendStatementWorkbook(ctx, deps, {
    name: formatStatementEditionTitle(row, t),
    status: [describeStatementState(row, t), ...(later ? [t('statement.replacedBy', later.values)] : [])].join(' · '),
    figures: await loadStatementEditionFigures(deps, deps.db, row),
    remedies: parseStatementRemedies(row),
  })
}
