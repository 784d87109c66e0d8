// The routes that import appraisal scores from a workbook. The workbook is validated again on every preview, because
// the personnel register may have changed.
import {assertUnchanged, can, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {rowAt, type Table} from '#lib/tables'
import {offerSigners, paperFields} from '#services/from-paper'
import {
  noteRow,
  problemText,
  readingPanel,
  receiving,
  sendExample,
  sentOf,
  storedTable,
  tableIn,
  tableUpload,
} from '#services/imports'
import {fullName} from '#thai'
import {type Ctx, field, formGroup, idParam, loadById, type Routes, translatorFor} from '#web'
import {crumbsOf} from '../appraisal/appraisal.page.ts'
import {appraisalSubject, formPath} from '../appraisal/appraisal.ts'
import {formOf} from '../appraisal/appraisal-form.routes.ts'
import {formatScore} from '../appraisal/share-card.page.ts'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {rounds} from '../round/round.store.ts'
import {appraisalsCrumb, roundName, roundPath} from '../round/round.ts'
import {scaleRemarks} from '../score-column.ts'
import {assertScorable, recordScores, withdrawScore} from './paper-scores.actions.ts'
import {mostRows, paperScoresPath, type ScoreRow, scoresForm, scoresFormOf} from './paper-scores.ts'
import {checkScores} from './score-rows.ts'

const tones = {refused: 'danger', changed: 'info', new: 'good', same: 'neutral'} as const
const outcomes = ['refused', 'changed', 'new', 'same'] as const

function preview(rows: readonly ScoreRow[], {reading}: Table, t: Translate) {
  const of = (outcome: ScoreRow['outcome']) => rows.filter((row) => row.outcome === outcome)
  return {
    lead: t('paperScores.form.apply.lead', Object.fromEntries(outcomes.map((each) => [each, of(each).length]))),
    takes: of('new').length + of('changed').length > 0,
    items: outcomes.flatMap(of).map(({place, name, outcome, problems, result}) => ({
      sheet: null,
      ...rowAt(place, reading.sheets),
      name: name || '–',
      result: result && `${formatScore(result.score)} ${result.grade}`,
      before: outcome === 'changed' ? formatScore(result?.before?.score ?? null) : null,
      badge: {tone: tones[outcome], label: t(`agreementImport.outcome.${outcome}`)},
      problems: problems.map((problem) => problemText(problem, t)),
    })),
  }
}

export function paperScoresRoutes(router: Routes, deps: Deps): void {
  const editable = loadById(deps, rounds, 'edit')
  const form = formGroup<AppraisalRoundTable>(router, deps, {
    messages: 'paperScores',
    load: editable,
    above: (round, t) => [appraisalsCrumb(t), {label: roundName(round, {t}), href: roundPath(round.id)}],
  })
  form('upload', {
    path: paperScoresPath(':id'),
    requireOpen: (round) => assertScorable(round, deps.clock.today()),
    fields: {file: tableUpload('agreementImport.file', mostRows)},
    view: 'table-upload',
    ...receiving(deps, 'appraisal-scores', ({id}: AppraisalRoundTable) => ({id})),
  })
  router.get(`${paperScoresPath(':id')}/example.xlsx`, async (ctx) => {
    const {target} = await scoresFormOf(deps.db, await editable(ctx))
    // The example has the full name in one column, so it needs no surname column.
    const columns = scoresForm.columns.filter((column) => column.field !== 'surname')
    await sendExample(ctx, 'paperScores.form.upload.title', columns, undefined, target)
  })
  form('apply', {
    path: `${paperScoresPath(':id')}/:table`,
    async load(ctx: Ctx) {
      const round = await editable(ctx)
      const id = idParam(ctx, 'table')
      const sent = await sentOf(deps, id)
      if (sent?.kind !== 'appraisal-scores' || sent.about.id !== round.id) throw notFound()
      if (!can(ctx.state.caller.ability, 'read', 'SentTable', sent)) throw notFound()
      const {bytes, answers} = await storedTable(deps, id)
      return {...round, sent, table: await tableIn(deps, bytes, await scoresFormOf(deps.db, round), answers, sent.name)}
    },
    fields: {
      ...paperFields,
      doneOn: field.date({
        label: 'paperScores.field.toldOn',
        help: 'paperScores.field.toldOnHelp',
        optional: true,
        usualWithin: 330,
      }),
      signer: field.text(200, {label: 'paperRecord.field.signer', optional: true}),
    },
    async widgets(row, t, ctx) {
      const {signer} = await offerSigners(deps, 'appraisal-scores')(row, t, ctx)
      // No signer is preselected, because a list of scores need not be signed.
      return {signer: {...signer, initial: undefined}}
    },
    version: ({sent}) => sent.version,
    view: 'performance/paper-scores/preview',
    page: () => ({lead: ''}),
    async model({sent, table, ...round}, {page}, ctx) {
      const {rows} = await checkScores({db: deps.db, ability: ctx.state.caller.ability}, deps.keys, round, table)
      const {reading} = table
      for (const {place, name, outcome, unmatched, result} of rows) {
        for (const message of scaleRemarks(result?.score ?? null)) noteRow(reading, 'noted', {place, name, message})
        if (unmatched) noteRow(reading, 'unmatched', {place, name, message: unmatched})
        if (outcome === 'same') noteRow(reading, 'known', {place, name})
      }
      return {
        ...(await page()),
        ...preview(rows, table, translatorFor(ctx)),
        reading: readingPanel(ctx, {...sent, reading}, true),
      }
    },
    run(tx, {id, sent, table}, input, {version}) {
      assertUnchanged({version: sent.version}, version)
      return recordScores(tx, deps, id, table, input)
    },
    flash: (count) => ({key: 'paperScores.form.apply.said', values: {count}}),
  })
  formGroup<Awaited<ReturnType<typeof formOf>>>(router, deps, {
    messages: 'paperScores',
    above: (row, t) => [...crumbsOf(row, {t}), {label: fullName(row), href: formPath(row.id)}],
  })('withdraw', {
    path: `${formPath(':id')}/withdrawal`,
    async load(ctx: Ctx) {
      const row = await formOf(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', appraisalSubject, row)) throw forbidden()
      return row
    },
    fields: {reason: field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2})},
    page: () => ({grave: true}),
    run: (tx, row, {reason}) => withdrawScore(tx, row, reason),
    redirect: (_, {roundId}) => roundPath(roundId),
  })
}
