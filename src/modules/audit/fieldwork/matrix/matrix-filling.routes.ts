import type {Deps, Translate} from '#core'
import {type Ctx, field, queryOf, type Routes, translatorFor} from '#web'
import {ticked} from '#web/fields'
import {teamOf} from '../engagement/read-engagement.ts'
import {periodText} from '../programme/library.page.ts'
import {periodLeft} from '../programme/period.store.ts'
import {programmePath} from '../programme/procedure.ts'
import {type FileRead, memberOptions} from '../programme/programme-reading.ts'
import {latestWithMatrix, matricesToCopy} from './earlier.store.ts'
import {libraryOf} from './library/library.store.ts'
import {lacksProcedure, matrixPath} from './matrix.ts'
import {copyEarlier, makeProcedures, takeFromLibrary} from './matrix-filling.actions.ts'
import {earlierOffer, libraryOffer} from './matrix-filling.page.ts'
import {matrixForms, matrixToWorkOn, requireMatrixOpen} from './matrix-reading.ts'
import {rowLink} from './matrix-text.ts'

const base = matrixPath(':id')

/** A list in which every row can be read whole, without scrolling within it. */
const ids = field.custom({kind: 'checkboxes', width: 'medium'}, ticked())

/** Fills a matrix from the library and from last time, and the programme from the matrix. */
export function matrixFillingRoutes(router: Routes, deps: Deps): void {
  const form = matrixForms(router, deps)
  const daysLeft = async ({engagement}: FileRead, t: Translate) =>
    periodText(await periodLeft(deps.db, engagement, deps.clock.today()), t)
  form('library', {
    path: `${base}/library`,
    load: (ctx) => withLibraryOffer(ctx, deps),
    requireOpen: requireMatrixOpen,
    fields: {ids},
    widgets: ({offer}) => ({ids: {options: offer.options}}),
    values: ({offer}) => ({ids: offer.ids}),
    view: 'audit/matrix/taking',
    model: async ({offer}, {page}) => ({...(await page()), ...offer.page}),
    run: (tx, {engagement}, input) => takeFromLibrary(tx, engagement.id, input.ids),
    flash: 'matrix.said.taken',
  })
  form('earlier', {
    path: `${base}/earlier`,
    load: (ctx) => withEarlierOffer(ctx, deps),
    requireOpen: requireMatrixOpen,
    fields: {ids, withProcedures: field.checkbox({help: true})},
    widgets: async (read, t) => ({
      ids: {options: read.offer.options},
      withProcedures: {values: {days: await daysLeft(read, t)}},
    }),
    values: ({offer}) => ({ids: offer.ids, withProcedures: true}),
    view: 'audit/matrix/taking',
    model: async ({offer}, {page}) => ({...(await page()), ...offer.page}),
    run: (tx, {engagement}, input, {ctx}) => copyEarlier(tx, engagement.id, {...input, from: queryOf(ctx).from}),
    flash: 'matrix.said.copied',
  })
  form('tests', {
    path: `${base}/tests`,
    requireOpen: requireMatrixOpen,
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
          .filter(lacksProcedure)
          .map((row) => ({value: row.id, label: rowLink(row, t).label, help: row.test ?? ''})),
      },
      officialId: {options: memberOptions(teamOf(file.small, deps.clock.today()))},
    }),
    values: ({file}, ctx) => ({
      ids: file.matrix.filter(lacksProcedure).map(({id}) => id),
      officialId: ctx.state.caller.actor.officialId,
    }),
    page: async (read, t) => ({lead: `${t('matrix.form.tests.lead')} ${await daysLeft(read, t)}`}),
    run: (tx, {engagement}, input) => makeProcedures(tx, engagement.id, input),
    redirect: (_, {engagement}) => programmePath(engagement.id),
    flash: 'matrix.said.made',
  })
}

async function withLibraryOffer(ctx: Ctx, deps: Deps) {
  const read = await matrixToWorkOn(ctx, deps)
  const {inUse} = await libraryOf(deps.db, ctx.state.caller.ability, read.engagement.unitId)
  return {...read, offer: libraryOffer(read.file, inUse, queryOf(ctx).subject, translatorFor(ctx))}
}

async function withEarlierOffer(ctx: Ctx, deps: Deps) {
  const read = await matrixToWorkOn(ctx, deps)
  const earlier = await matricesToCopy(deps.db, read.engagement, queryOf(ctx).from)
  const others = await latestWithMatrix(deps.db, read.engagement)
  return {...read, offer: earlierOffer(read.file, earlier, others, translatorFor(ctx))}
}
