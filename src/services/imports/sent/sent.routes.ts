// Routes that list the user's uploaded tables and accept answers to the import questions.
import {decodeTime} from 'ulid'
import {type Deps, transact} from '#core'
import {conflict, invalid, orNotFound} from '#lib'
import {openQuestions, type Question} from '#lib/tables'
import {listRoutes, plainList} from '#services/lists'
import {formatInstant} from '#thai'
import {type Ctx, callerOf, callout, type FormState, formGroup, pageHead, type Routes, translatorFor} from '#web'
import {answerTable, intakeOf} from './sent.actions.ts'
import {fieldName, readingPanel} from './sent.page.ts'
import {opened, type Sent, sentPath, sentTables, sentTablesPath} from './sent.ts'

const mostListed = 50

export function sentRoutes(router: Routes, deps: Deps): void {
  listRoutes(router, deps, sentList(deps))
  // The form declares no fields, because the questions differ for each table. `buildImportPanel` shows them and
  // `parseChangedAnswers` reads them.
  const form = formGroup(router, deps, {messages: 'table', load: (ctx) => sentAt(ctx, deps)})
  form('answer', {
    path: sentPath(':id'),
    view: 'table',
    model: (sent, {state}, ctx) => readingPage(ctx, deps, sent, state),
    handle: (sent, _, {ctx}) => answerTable(deps, callerOf(ctx), sent, answeredIn(ctx, sent)),
    redirect: ({location}) => location,
    flash: ({flash}) => flash ?? 'table.sent.answered',
  })
  form('draft', {
    postTo: `${sentPath(':id')}/draft`,
    handle: (sent, _, {ctx}) => saveDraft(ctx, deps, sent),
    respond(_result, _sent, ctx) {
      ctx.status = 204
    },
  })
}

const sentList = (deps: Deps) =>
  plainList(deps, {
    path: sentTablesPath,
    messages: 'table.sent',
    allows: () => true,
    async items({ability, lang, t}) {
      const rows = await sentTables.all(deps.db, ability).orderBy('id', 'desc').limit(mostListed).execute()
      return rows
        .flatMap((row) => opened(deps.keys, row) ?? [])
        .map(({id, name, location, reading}) => ({
          href: location ?? sentPath(id),
          name,
          under: [
            formatInstant(new Date(decodeTime(id)).toISOString(), lang),
            reading?.problems[0] && t('table.unread'),
          ]
            .filter(Boolean)
            .join(' · '),
          questions: reading ? openQuestions(reading).length : 0,
        }))
    },
    columns: [{label: 'table.sent.open', of: ({questions}) => String(questions), as: 'number'}],
    place: ({t}) => ({lead: t('table.sent.lead')}),
  })

async function sentAt(ctx: Ctx, deps: Deps): Promise<Sent> {
  const row = await sentTables.one(deps.db, ctx.state.caller.ability, String(ctx.params.id))
  return orNotFound(row && opened(deps.keys, row))
}

async function readingPage(ctx: Ctx, deps: Deps, sent: Sent, formState: FormState) {
  const {from} = await intakeOf(deps, ctx.state.caller, sent)
  const t = translatorFor(ctx)
  const {refused} = formState
  return {
    ...pageHead(sent.name, {label: t(from.label), href: from.href}),
    back: from.href,
    result: sent.location,
    refused: refused && callout('attention', t(refused.key, refused.values)),
    reading: readingPanel(ctx, sent, true, formState),
  }
}

/**
 * Returns the questions whose submitted answer differs from the stored answer.
 * @throws Refusal conflict; invalid
 */
function answeredIn({state: {body}}: Ctx, {reading, version}: Sent): Question[] {
  if (Number(body.version) !== version) throw conflict('table.problem.answeredMeanwhile')
  const answered = (reading?.questions ?? []).flatMap((question) => {
    const answer = String(body[fieldName(question)] ?? '')
    return answer === '' || answer === question.answer ? [] : {...question, answer}
  })
  const wrong = answered.filter(({choices, answer}) => !choices.some(({value}) => value === answer))
  if (wrong.length === 0) return answered
  throw invalid(wrong.map((each) => ({field: fieldName(each), message: {key: 'form.choiceRequired'}})))
}

/** Saves the page's choices as a draft; they take effect when the form is sent. */
async function saveDraft(ctx: Ctx, deps: Deps, sent: Sent): Promise<void> {
  const draft = JSON.stringify(Object.fromEntries(answeredIn(ctx, sent).map((each) => [fieldName(each), each.answer])))
  await transact(deps, ctx.state.caller, ({db}) =>
    db.updateTable('sentTable').set({draft}).where('id', '=', sent.id).where('version', '=', sent.version).execute(),
  )
}
