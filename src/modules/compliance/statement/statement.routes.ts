import {showDocument} from '#services/documents'
import {sendSheet} from '#services/lists'
import {readSetting} from '#services/settings'
import {type DefinePages, translatorFor} from '#web'
import {statementSheet} from './statement.paper.ts'
import {columns, type Line, statementOf} from './statement.ts'

const figures = [...columns, 'rules', 'unsure'] as const
const groups = ['authority', 'unit', 'certainty', 'rule', 'olderRule', 'olderUnit'] as const

/** Open to everybody who is signed in, like the year's page. */
export const statementRoutes: DefinePages = (router, deps) => {
  router.get('/compliance/years/:year/statement/print', async (ctx) => {
    const {ability, actor} = ctx.state.caller
    const statement = await statementOf(deps, ability, String(ctx.params.year), 'th')
    const today = deps.clock.today()
    const office = await readSetting(deps.db, 'office.name', today)
    await showDocument(
      ctx,
      deps,
      'compliance/statement/print',
      statementSheet(statement, {office, author: actor.name, today}),
    )
  })
  router.get('/compliance/years/:year/statement.xlsx', async (ctx) => {
    const t = translatorFor(ctx)
    const statement = await statementOf(deps, ctx.state.caller.ability, String(ctx.params.year), ctx.state.lang)
    const {year, asOf, total} = statement
    const rowOf = (group: string, line: Line) => [group, line.name, ...figures.map((name) => line[name]), {date: asOf}]
    const rows = groups.flatMap((group) => statement[group].map((line) => rowOf(t(`statement.by.${group}`), line)))
    const older = [statement.olderOpen, statement.olderPast].map((line) => rowOf(line.name, line))
    const notes = [
      statement.unseen,
      t('statement.counted'),
      t('statement.scope'),
      t('statement.meaning'),
      ...statement.limits,
    ].map((note) => [t('statement.note'), note])
    const removed = statement.removed.map((row) => [t('statement.removed'), t('statement.removedLine', row)])
    await sendSheet(ctx, deps, {
      name: t('statement.title', {year}),
      sheet: String(year),
      headings: ['group', 'name', ...figures, 'asOf'].map((name) => t(`statement.column.${name}`)),
      widths: [22, 64, ...figures.map(() => 16), 16],
      wrap: true,
      rows: [rowOf(total.name, total), ...rows, ...older, ...notes, ...removed],
      count: null,
      eventOf: () => ({
        type: 'compliance.results.exported',
        subject: 'Check',
        subjectId: 'all',
        after: {fiscalYear: year},
      }),
    })
  })
}
