import type {Deps} from '#core'
import {notFound} from '#lib'
import {type Ctx, type FormState, formRoute, type Routes, show} from '#web'
import {readForm} from '#web/fields'
import {readerOf} from '../committee/committee.routes.ts'
import {changeLetter, recordAnswer, recordLetter} from './letter.actions.ts'
import {answerFormPage, letterFormPage} from './letter.page.ts'
import {lettersOf} from './letter.store.ts'
import {answerForm, letterForm} from './letter.ts'
import {changeOfProject, editableProjectOf} from './oversight.routes.ts'
import {visitsOf} from './oversight.store.ts'
import {projectPath} from './oversight.ts'

const one = projectPath(':id')

export function letterRoutes(router: Routes, deps: Deps): void {
  for (const path of [`${one}/advice`, `${one}/visits/:visit/notice`])
    formRoute(router, {
      path,
      show: (ctx, formState) => showLetter(ctx, deps, formState),
      submit: async (ctx) => {
        const {visit} = await placeOfLetter(ctx, deps)
        const input = readForm(letterForm(daysOf(deps, visit?.visitedOn)), ctx.state.body)
        return changeOfProject(ctx, deps, visit ? 'notified' : 'advised', (tx, id) =>
          recordLetter(tx, id, visit?.id ?? null, input),
        )
      },
    })
  formRoute(router, {
    path: `${one}/letters/:letter`,
    show: (ctx, formState) => showLetter(ctx, deps, formState),
    submit: async (ctx) => {
      const {letter, visit} = await writtenLetter(ctx, deps)
      const input = readForm(letterForm(daysOf(deps, visit?.visitedOn)), ctx.state.body)
      return changeOfProject(ctx, deps, 'letterChanged', (tx, projectId) =>
        changeLetter(tx, {projectId, id: letter.id}, input),
      )
    },
  })
  formRoute(router, {
    path: `${one}/letters/:letter/answer`,
    show: async (ctx, formState) => {
      const page = answerFormPage(await writtenLetter(ctx, deps), formState, readerOf(ctx, deps))
      show(ctx, deps, 'form', page, formState.status)
    },
    submit: async (ctx) => {
      const {letter} = await writtenLetter(ctx, deps)
      const days = {today: deps.clock.today(), notBefore: letter.sentOn}
      const input = readForm(answerForm(days), ctx.state.body)
      return changeOfProject(ctx, deps, 'answered', (tx, projectId) =>
        recordAnswer(tx, {projectId, id: letter.id}, input),
      )
    },
  })
}

const daysOf = ({clock}: Deps, visitedOn: string | undefined) => ({today: clock.today(), notBefore: visitedOn ?? null})

/** The project of the address, with the letter and the visit it is about, for whoever keeps them. */
async function placeOfLetter(ctx: Ctx, deps: Deps) {
  const of = await editableProjectOf(ctx, deps)
  const letters = ctx.params.letter ? await lettersOf(deps.db, [of.project.id]) : []
  const letter = letters.find(({id}) => id === ctx.params.letter) ?? null
  if (ctx.params.letter && !letter) throw notFound()
  const visitId = letter ? letter.visitId : (ctx.params.visit ?? null)
  const visits = visitId ? await visitsOf(deps.db, ctx.state.caller.ability, [of.project.id]) : []
  const visit = visits.find(({id, found}) => id === visitId && (letter !== null || found !== 'nothing')) ?? null
  if (visitId && !visit) throw notFound()
  return {...of, letter, visit}
}

async function writtenLetter(ctx: Ctx, deps: Deps) {
  const {letter, ...of} = await placeOfLetter(ctx, deps)
  if (!letter) throw notFound()
  return {...of, letter}
}

async function showLetter(ctx: Ctx, deps: Deps, formState: FormState): Promise<void> {
  const {visit, ...of} = await placeOfLetter(ctx, deps)
  const page = letterFormPage({...of, visitId: visit?.id ?? null}, formState, readerOf(ctx, deps))
  show(ctx, deps, 'form', page, formState.status)
}
