// The routes that import appraisal scores from a workbook. The workbook is validated again on every preview, because
// the personnel register may have changed.
import {assertVersionUnchanged, can, type Deps, type Translate} from '#core'
import {forbidden, notFound} from '#lib'
import {decodeRowPosition, type ParsedTable} from '#lib/tables'
import {
  addRowNote,
  buildImportFormOptions,
  buildImportPanel,
  findUploadedTable,
  formatColumnProblem,
  loadUploadedFile,
  parseTableFile,
  sendExampleWorkbook,
  tableUploadField,
} from '#services/imports'
import {commonPaperRecordFields, createSignerWidgets, optionalSignerField} from '#services/signatures'
import {fullName} from '#thai'
import {type Ctx, createRecordByIdLoader, field, formGroup, idParam, type Routes, translatorFor} from '#web'
import {buildAppraisalCrumbs} from '../appraisal/appraisal.page.ts'
import {appraisalFormPath, appraisalSubject} from '../appraisal/appraisal.ts'
import {loadRequestedAppraisal} from '../appraisal/appraisal-form.routes.ts'
import {formatAppraisalScore} from '../appraisal/share-card.page.ts'
import type {AppraisalRoundTable} from '../appraisal/tables.ts'
import {appraisalRounds} from '../round/round.store.ts'
import {appraisalsCrumb, formatAppraisalRoundName, roundPath} from '../round/round.ts'
import {listScoreScaleWarnings} from '../score-column.ts'
import {assertRoundAcceptsScores, importAppraisalScores, withdrawImportedScore} from './paper-scores.actions.ts'
import {
  buildScoreImportFormat,
  maxScoreImportRows,
  paperScoresPath,
  type ScoreImportRow,
  scoreImportFormat,
} from './paper-scores.ts'
import {validateScoreRows} from './score-rows.ts'

const tones = {refused: 'danger', changed: 'info', new: 'good', same: 'neutral'} as const
const outcomes = ['refused', 'changed', 'new', 'same'] as const

function preview(rows: readonly ScoreImportRow[], {reading}: ParsedTable, t: Translate) {
  const of = (outcome: ScoreImportRow['outcome']) => rows.filter((row) => row.outcome === outcome)
  return {
    lead: t('paperScores.form.apply.lead', Object.fromEntries(outcomes.map((each) => [each, of(each).length]))),
    takes: of('new').length + of('changed').length > 0,
    items: outcomes.flatMap(of).map(({place, name, outcome, problems, result}) => ({
      sheet: null,
      ...decodeRowPosition(place, reading.sheets),
      name: name || '–',
      result: result && `${formatAppraisalScore(result.score)} ${result.grade}`,
      before: outcome === 'changed' ? formatAppraisalScore(result?.before?.score ?? null) : null,
      badge: {tone: tones[outcome], label: t(`agreementImport.outcome.${outcome}`)},
      problems: problems.map((problem) => formatColumnProblem(problem, t)),
    })),
  }
}

export function paperScoresRoutes(router: Routes, deps: Deps): void {
  const editable = createRecordByIdLoader(deps, appraisalRounds, 'edit')
  const form = formGroup<AppraisalRoundTable>(router, deps, {
    messages: 'paperScores',
    load: editable,
    above: (round, t) => [appraisalsCrumb(t), {label: formatAppraisalRoundName(round, {t}), href: roundPath(round.id)}],
  })
  form('upload', {
    path: paperScoresPath(':id'),
    requireOpen: (round) => assertRoundAcceptsScores(round, deps.clock.today()),
    fields: {file: tableUploadField('agreementImport.file', maxScoreImportRows)},
    view: 'table-upload',
    ...buildImportFormOptions(deps, 'appraisal-scores', ({id}: AppraisalRoundTable) => ({id})),
  })
  router.get(`${paperScoresPath(':id')}/example.xlsx`, async (ctx) => {
    const {target} = await buildScoreImportFormat(deps.db, await editable(ctx))
    // The example has the full name in one column, so it needs no surname column.
    const columns = scoreImportFormat.columns.filter((column) => column.field !== 'surname')
    await sendExampleWorkbook(ctx, 'paperScores.form.upload.title', columns, undefined, target)
  })
  form('apply', {
    path: `${paperScoresPath(':id')}/:table`,
    async load(ctx: Ctx) {
      const round = await editable(ctx)
      const id = idParam(ctx, 'table')
      const sent = await findUploadedTable(deps, id)
      if (sent?.kind !== 'appraisal-scores' || sent.about.id !== round.id) throw notFound()
      if (!can(ctx.state.caller.ability, 'read', 'SentTable', sent)) throw notFound()
      const {bytes, answers} = await loadUploadedFile(deps, id)
      return {
        ...round,
        sent,
        table: await parseTableFile(deps, bytes, await buildScoreImportFormat(deps.db, round), answers, sent.name),
      }
    },
    fields: {
      ...commonPaperRecordFields,
      doneOn: field.date({
        label: 'paperScores.field.toldOn',
        help: 'paperScores.field.toldOnHelp',
        optional: true,
        usualWithin: 330,
      }),
      signer: optionalSignerField,
    },
    async widgets(row, t, ctx) {
      const {signer} = await createSignerWidgets(deps, 'appraisal-scores')(row, t, ctx)
      // No signer is preselected, because a list of scores need not be signed.
      return {signer: {...signer, initial: undefined}}
    },
    version: ({sent}) => sent.version,
    view: 'performance/paper-scores/preview',
    page: () => ({lead: ''}),
    async model({sent, table, ...round}, {page}, ctx) {
      const {rows} = await validateScoreRows({db: deps.db, ability: ctx.state.caller.ability}, deps.keys, round, table)
      const {reading} = table
      for (const {place, name, outcome, unmatched, result} of rows) {
        for (const message of listScoreScaleWarnings(result?.score ?? null))
          addRowNote(reading, 'noted', {place, name, message})
        if (unmatched) addRowNote(reading, 'unmatched', {place, name, message: unmatched})
        if (outcome === 'same') addRowNote(reading, 'known', {place, name})
      }
      return {
        ...(await page()),
        ...preview(rows, table, translatorFor(ctx)),
        reading: buildImportPanel(ctx, {...sent, reading}, true),
      }
    },
    run(tx, {id, sent, table}, input, {version}) {
      assertVersionUnchanged({version: sent.version}, version)
      return importAppraisalScores(tx, deps, id, table, input)
    },
    flash: (count) => ({key: 'paperScores.form.apply.said', values: {count}}),
  })
  formGroup<Awaited<ReturnType<typeof loadRequestedAppraisal>>>(router, deps, {
    messages: 'paperScores',
    above: (row, t) => [...buildAppraisalCrumbs(row, {t}), {label: fullName(row), href: appraisalFormPath(row.id)}],
  })('withdraw', {
    path: `${appraisalFormPath(':id')}/withdrawal`,
    async load(ctx: Ctx) {
      const row = await loadRequestedAppraisal(ctx, deps)
      if (!can(ctx.state.caller.ability, 'edit', appraisalSubject, row)) throw forbidden()
      return row
    },
    fields: {reason: field.textarea(2000, {label: 'paperRecord.field.reason', rows: 2})},
    page: () => ({grave: true}),
    run: (tx, row, {reason}) => withdrawImportedScore(tx, row, reason),
    redirect: (_, {roundId}) => roundPath(roundId),
  })
}
