// Routes that list the user's uploaded tables and accept answers to the import questions.
import {type Deps, transact} from '#core'
import {conflict, invalid, orNotFound} from '#lib'
import type {ImportQuestion} from '#lib/tables'
import {serveList} from '#services/lists'
import {
  type Ctx,
  callout,
  type FormState,
  formGroup,
  getCallerWithSubmissionId,
  pageHead,
  type Routes,
  translatorFor,
} from '#web'
import {applyImportAnswers, loadImportHandler} from './upload.actions.ts'
import {uploadList} from './upload.list.ts'
import {buildImportPanel, questionFieldName} from './upload.page.ts'
import {decryptUpload, type UploadedTable, uploadedTablePath, uploadedTables} from './upload.ts'

export function tableUploadRoutes(router: Routes, deps: Deps): void {
  serveList(router, deps, uploadList)
  // The form declares no fields, because the questions differ for each table. `buildImportPanel` shows them and
  // `parseChangedAnswers` reads them.
  const form = formGroup(router, deps, {messages: 'table', load: (ctx) => loadRequestedUpload(ctx, deps)})
  form('answer', {
    path: uploadedTablePath(':id'),
    view: 'table',
    model: (sent, {state}, ctx) => readingPage(ctx, deps, sent, state),
    handle: (sent, _, {ctx}) =>
      applyImportAnswers(deps, getCallerWithSubmissionId(ctx), sent, parseChangedAnswers(ctx, sent)),
    redirect: ({location}) => location,
    flash: ({flash}) => flash ?? 'table.sent.answered',
  })
  form('draft', {
    postTo: `${uploadedTablePath(':id')}/draft`,
    handle: (sent, _, {ctx}) => saveDraft(ctx, deps, sent),
    respond(_result, _sent, ctx) {
      ctx.status = 204
    },
  })
}

async function loadRequestedUpload(ctx: Ctx, deps: Deps): Promise<UploadedTable> {
  const row = await uploadedTables.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  return orNotFound(row && decryptUpload(deps.keys, row))
}

async function readingPage(ctx: Ctx, deps: Deps, sent: UploadedTable, formState: FormState) {
  const {from} = await loadImportHandler(deps, ctx.state.caller, sent)
  const t = translatorFor(ctx)
  const {refused} = formState
  return {
    ...pageHead(sent.name, {label: t(from.label), href: from.href}),
    back: from.href,
    result: sent.location,
    refused: refused && callout('attention', t(refused.key, refused.values)),
    reading: buildImportPanel(ctx, sent, true, formState),
  }
}

/**
 * Reads the user's answers to the import preview's questions, and returns only the questions whose answer changed.
 * @throws Refusal conflict if someone else answered in the meantime; invalid if an answer is not one of the choices
 */
function parseChangedAnswers({state: {body}}: Ctx, {reading, version}: UploadedTable): ImportQuestion[] {
  if (Number(body.version) !== version) throw conflict('table.problem.answeredMeanwhile')
  const answered = (reading?.questions ?? []).flatMap((question) => {
    const answer = String(body[questionFieldName(question)] ?? '')
    return answer === '' || answer === question.answer ? [] : {...question, answer}
  })
  const wrong = answered.filter(({choices, answer}) => !choices.some(({value}) => value === answer))
  if (wrong.length === 0) return answered
  throw invalid(wrong.map((each) => ({field: questionFieldName(each), message: {key: 'form.choiceRequired'}})))
}

/** Saves the page's choices as a draft; they take effect when the form is sent. */
async function saveDraft(ctx: Ctx, deps: Deps, sent: UploadedTable): Promise<void> {
  const draft = JSON.stringify(
    Object.fromEntries(parseChangedAnswers(ctx, sent).map((each) => [questionFieldName(each), each.answer])),
  )
  await transact(deps, ctx.state.caller, ({db}) =>
    db.updateTable('sentTable').set({draft}).where('id', '=', sent.id).where('version', '=', sent.version).execute(),
  )
}
