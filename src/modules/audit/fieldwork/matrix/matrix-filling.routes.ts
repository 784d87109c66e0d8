// The forms that fill a risk and control matrix with rows from the library or from earlier engagements (view
// `audit/matrix/taking`).
import type {Deps, Translate} from '#core'
import {type Ctx, field, parseQueryParams, type Routes, translatorFor} from '#web'
import {requiredCheckboxIdsSchema} from '#web/fields'
import type {EarlierEngagement} from '../engagement/earlier.store.ts'
import {type EngagementWithRelatedRecords, listTeamOnDate} from '../engagement/read-engagement.ts'
import {formatDuePeriodNote} from '../programme/library.page.ts'
import {loadRemainingWorkPeriod} from '../programme/procedure.store.ts'
import {programmePath} from '../programme/procedure.ts'
import {type EngagementWithDetails, teamMemberOptions} from '../programme/programme-loaders.ts'
import {loadMatrixLibrary} from './library/library.store.ts'
import type {MatrixLibraryEntry} from './library/library.ts'
import {copyEarlierMatrixRows, copyMatrixRowsFromLibrary, createProceduresFromMatrix} from './matrix.actions.ts'
import {type EarlierMatrix, listEngagementsWithMatrix, loadMatricesToCopy} from './matrix.store.ts'
import {isControlTestWithoutProcedure, isSameRisk, matrixPath, withSubjectQuery} from './matrix.ts'
import {assertMatrixEditable, createMatrixFormGroup, loadMatrixForEditing} from './matrix-loaders.ts'
import {controlStatusBadge, matrixRowLink} from './matrix-text.ts'
import type {MatrixRowContent} from './tables.ts'

const isNewTo =
  ({matrix}: EngagementWithRelatedRecords) =>
  (row: MatrixRowContent): boolean =>
    !matrix.some((there) => isSameRisk(there, row))

const formatControl = ({control}: MatrixRowContent, t: Translate): string =>
  control === null ? t('matrix.standing.no-control') : t('matrix.controlIs', {control})

/**
 * Lists the template rows that the user can copy into a risk and control matrix. The user first picks a subject, and
 * all of that subject's rows are then preselected.
 */
function libraryOffer(
  file: EngagementWithRelatedRecords,
  library: readonly MatrixLibraryEntry[],
  subject: string | undefined,
  t: Translate,
) {
  const pathOf = (name: string) => withSubjectQuery(`${matrixPath(file.engagement.id)}/library`, name)
  const free = library.filter(isNewTo(file))
  const offered = free.filter((row) => row.subject === subject)
  return {
    options: offered.map((row) => ({value: row.id, label: row.risk, help: formatControl(row, t)})),
    ids: offered.map(({id}) => id),
    page: {
      action: pathOf(subject ?? ''),
      chosen: offered.length > 0 ? (subject ?? null) : null,
      none: free.length === 0 ? t('matrix.library.allHeld') : null,
      choose: t('matrix.library.subjects'),
      choices: [...Map.groupBy(free, (row) => row.subject)].map(([name, some]) => ({
        label: name,
        note: t('matrix.library.rows', {count: some.length}),
        href: pathOf(name),
        current: name === subject,
      })),
    },
  }
}

/**
 * Lists the rows of earlier engagements' risk and control matrices that the user can copy into this one. Rows from the
 * most closely related engagement are preselected.
 */
function earlierOffer(
  file: EngagementWithRelatedRecords,
  earlier: readonly EarlierMatrix[],
  others: readonly EarlierEngagement[],
  t: Translate,
) {
  const path = `${matrixPath(file.engagement.id)}/earlier`
  const chosen = earlier.find(({same}) => same === 'chosen')
  const offered = earlier.flatMap(({matrix, same, title, fiscalYear: year}) =>
    matrix.filter(isNewTo(file)).map((row) => {
      const from = t(`matrix.earlier.${same}`, {title, year, result: controlStatusBadge(row, t).label})
      return {row, value: row.id, label: `${row.subject}: ${row.risk}`, help: `${formatControl(row, t)} · ${from}`}
    }),
  )
  return {
    options: offered,
    ids: offered.filter(({row}) => row.engagementId === offered[0]?.row.engagementId).map(({value}) => value),
    page: {
      action: chosen ? `${path}?from=${chosen.id}` : path,
      chosen: offered.length > 0 ? (chosen?.title ?? t('matrix.earlier.last')) : null,
      none: offered.length === 0 && earlier.length > 0 ? t('matrix.earlier.allHeld') : null,
      choose: t('matrix.earlier.others'),
      choices: others.map(({id, title, number, fiscalYear: year}) => ({
        label: title,
        note: t('engagement.numbered', {number, year}),
        href: `${path}?from=${id}`,
        current: id === chosen?.id,
      })),
    },
  }
}

const base = matrixPath(':id')

/** The checkbox list of rows to copy, sized so that every row can be read in full without an inner scrollbar. */
const ids = field.custom({kind: 'checkboxes', width: 'medium'}, requiredCheckboxIdsSchema())

/**
 * Routes that fill a matrix from the library or earlier engagements, and create work programme procedures from the
 * matrix.
 */
export function matrixCopyAndProcedureRoutes(router: Routes, deps: Deps): void {
  const form = createMatrixFormGroup(router, deps)
  const daysLeft = async ({engagement}: EngagementWithDetails, t: Translate) =>
    formatDuePeriodNote(await loadRemainingWorkPeriod(deps.db, engagement, deps.clock.today()), t)
  form('library', {
    path: `${base}/library`,
    load: (ctx) => withLibraryOffer(ctx, deps),
    requireOpen: assertMatrixEditable,
    fields: {ids},
    widgets: ({offer}) => ({ids: {options: offer.options}}),
    values: ({offer}) => ({ids: offer.ids}),
    view: 'audit/matrix/taking',
    model: async ({offer}, {page}) => ({...(await page()), ...offer.page}),
    run: (tx, {engagement}, input) => copyMatrixRowsFromLibrary(tx, engagement.id, input.ids),
    flash: 'matrix.said.taken',
  })
  form('earlier', {
    path: `${base}/earlier`,
    load: (ctx) => withEarlierOffer(ctx, deps),
    requireOpen: assertMatrixEditable,
    fields: {ids, withProcedures: field.checkbox({help: true})},
    widgets: async (read, t) => ({
      ids: {options: read.offer.options},
      withProcedures: {values: {days: await daysLeft(read, t)}},
    }),
    values: ({offer}) => ({ids: offer.ids, withProcedures: true}),
    view: 'audit/matrix/taking',
    model: async ({offer}, {page}) => ({...(await page()), ...offer.page}),
    run: (tx, {engagement}, input, {ctx}) =>
      copyEarlierMatrixRows(tx, engagement.id, {...input, from: parseQueryParams(ctx).from}),
    flash: 'matrix.said.copied',
  })
  form('tests', {
    path: `${base}/tests`,
    requireOpen: assertMatrixEditable,
    fields: {
      ids,
      officialId: field.reference({
        label: 'programme.field.officialId',
        optional: true,
        blank: 'programme.field.nobody',
      }),
    },
    widgets: ({file}, t) => ({
      ids: {
        options: file.matrix
          .filter(isControlTestWithoutProcedure)
          .map((row) => ({value: row.id, label: matrixRowLink(row, t).label, help: row.test ?? ''})),
      },
      officialId: {options: teamMemberOptions(listTeamOnDate(file.small, deps.clock.today()))},
    }),
    values: ({file}, ctx) => ({
      ids: file.matrix.filter(isControlTestWithoutProcedure).map(({id}) => id),
      officialId: ctx.state.caller.actor.officialId,
    }),
    page: async (read, t) => ({lead: `${t('matrix.form.tests.lead')} ${await daysLeft(read, t)}`}),
    run: (tx, {engagement}, input) => createProceduresFromMatrix(tx, engagement.id, input),
    redirect: (_, {engagement}) => programmePath(engagement.id),
    flash: 'matrix.said.made',
  })
}

async function withLibraryOffer(ctx: Ctx, deps: Deps) {
  const read = await loadMatrixForEditing(ctx, deps)
  const {inUse} = await loadMatrixLibrary(deps.db, ctx.state.caller.ability, read.engagement.unitId)
  return {...read, offer: libraryOffer(read.file, inUse, parseQueryParams(ctx).subject, translatorFor(ctx))}
}

async function withEarlierOffer(ctx: Ctx, deps: Deps) {
  const read = await loadMatrixForEditing(ctx, deps)
  const earlier = await loadMatricesToCopy(deps.db, read.engagement, parseQueryParams(ctx).from)
  const others = await listEngagementsWithMatrix(deps.db, read.engagement)
  return {...read, offer: earlierOffer(read.file, earlier, others, translatorFor(ctx))}
}
