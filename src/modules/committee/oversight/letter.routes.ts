import type {Deps} from '#core'
import {notFound} from '#lib'
import {
  draftCallout,
  duplicateNumberQuestions,
  lastEdition,
  type OriginalInput,
  originalFields,
  showIssued,
} from '#services/documents'
import {filesFor} from '#services/files'
import {scanChoice} from '#services/from-paper'
import type {Day} from '#thai'
import {type Ctx, idParam, loadEntry, type Routes, withdrawalForm} from '#web'
import {problemAt} from '#web/fields'
import {ownLetter} from '../assignment/assignment.store.ts'
import {assignedLetterPath, letterSubject} from '../assignment/assignment.ts'
import {ownerFinder, unitsAround} from '../assignment/owner.ts'
import {answerWithdrawal, changeLetter, recordAnswer, recordLetter} from './letter.actions.ts'
import {oversightLetter} from './letter.paper.ts'
import {lettersAndDraftsOf, lettersOf} from './letter.store.ts'
import {addressees, isDraftLetter, letterPrintPath} from './letter.ts'
import {wasReaddressed} from './letter-document.ts'
import {answerFields, type LetterInput, letterFields} from './oversight.fields.ts'
import {editableProjectOf, projectForms} from './oversight.routes.ts'
import {readsAnswers, visibleProject, visitsOf} from './oversight.store.ts'
import {projectPath} from './oversight.ts'
import type {OversightLetterTable, OversightProjectTable} from './tables.ts'

const one = projectPath(':id')

export function letterRoutes(router: Routes, deps: Deps): void {
  const form = projectForms(router, deps)
  function checkDay(field: string, day: Day | null | undefined, earliest: Day | undefined, tooEarly: string) {
    if (day && day > deps.clock.today()) return [problemAt(field, 'oversight.problem.notYet')]
    return day && earliest && day < earliest ? [problemAt(field, tooEarly)] : []
  }
  for (const [name, path, flash] of [
    ['advice', 'advice', 'oversight.said.advised'],
    ['notice', 'visits/:visit/notice', 'oversight.said.notified'],
    ['letterChange', 'letters/:letter', 'oversight.said.letterChanged'],
  ] as const)
    form(name, {
      path: `${one}/${path}`,
      load: (ctx) => letterToWrite(ctx, deps),
      fields: {...letterFields, ...originalFields},
      widgets: ({units, letter}, t) => ({
        ...(isSent(letter) && {scan: null, signerChanges: null}),
        ownerUnitId: {options: units.map(({id, label}) => ({value: id, label}))},
        addressee: {options: addressees.map((value) => ({value, label: t(`oversight.addressee.${value}`)}))},
      }),
      values({letter, visit}) {
        if (!letter) return visit ? {} : {addressee: 'agency'}
        return isDraftLetter(letter) ? {...letter, sentOn: null} : letter
      },
      page: ({letter}, t) =>
        letter && isDraftLetter(letter)
          ? {
              title: t('oversight.draft.title'),
              lead: t('oversight.draft.lead'),
              verb: t('oversight.draft.submit'),
              callout: draftCallout(t, oversightLetter.name, letter.id, letterPrintPath(letter)),
            }
          : {},
      questions: async ({letter}, input) =>
        letter && isDraftLetter(letter) ? duplicateNumberQuestions(deps.db, input.letter, input.sentOn) : [],
      suggest: ({letter, ...project}) => (letter ? null : agencyOf(deps, project)),
      version: ({letter}) => letter?.version,
      check: ({sentOn, dueOn, ownerUnitId, ...input}, {letter, visit, units}) => [
        ...checkNumberAndDate(input, sentOn, isSent(letter)),
        ...(ownerUnitId && !units.some(({id}) => id === ownerUnitId)
          ? [problemAt('ownerUnitId', 'form.choiceUnknown')]
          : []),
        ...checkDay('sentOn', sentOn, visit?.visitedOn, 'oversight.problem.beforeTheVisit'),
        ...(sentOn && dueOn && dueOn < sentOn ? [problemAt('dueOn', 'assignment.problem.beforeLetter')] : []),
      ],
      async run(tx, {id, letter, visit}, input, {version}) {
        if (letter) await changeLetter(tx, deps, {projectId: id, id: letter.id}, {...input, version})
        else await recordLetter(tx, deps, id, visit?.id ?? null, input)
        if (input.letter === null) return 'oversight.said.drafted'
        return letter && isDraftLetter(letter) ? 'oversight.said.issued' : flash
      },
      flash: (key) => key,
    })
  router.get(`${one}/letters/:letter/print`, (ctx) => printLetter(ctx, deps))
  async function editable(ctx: Ctx) {
    const project = await editableProjectOf(ctx, deps)
    if (!readsAnswers(ctx.state.caller.ability, project.id)) throw notFound()
    return project
  }
  const sentLetter = loadEntry(deps, editable, (db, id) => lettersOf(db, [id]), 'letter')
  form('answer', {
    path: `${one}/letters/:letter/answer`,
    load: sentLetter,
    fields: answerFields,
    widgets: async ({entry}, t) => ({wrongScans: scanChoice(await filesFor(deps, letterSubject, entry.id, t))}),
    values: ({entry}) => entry,
    version: ({entry}) => entry.version,
    check: ({answeredOn}, {entry}) =>
      checkDay('answeredOn', answeredOn, entry.sentOn, 'oversight.problem.beforeTheLetter'),
    run: (tx, {id, entry}, input, {version}) => recordAnswer(tx, {projectId: id, id: entry.id}, {...input, version}),
    flash: 'oversight.said.answered',
  })
  form('answerWithdrawal', {
    path: `${one}/letters/:letter/answer/withdrawal`,
    load: sentLetter,
    ...withdrawalForm(deps, answerWithdrawal),
    page: () => ({grave: true}),
  })
}

const isSent = (letter: OversightLetterTable | null): boolean => letter !== null && !isDraftLetter(letter)

/** A signed letter needs both number and date, and a sent letter cannot become a draft again. */
function checkNumberAndDate(
  {letter, scan, signerChanges}: Partial<LetterInput> & OriginalInput,
  sentOn: Day | null | undefined,
  wasSent: boolean,
) {
  if (!wasSent && !letter && !sentOn && !scan && !signerChanges) return []
  return [
    ...(letter === null ? [problemAt('letter', 'resolutionLetter.problem.noNumber')] : []),
    ...(sentOn === null ? [problemAt('sentOn', 'resolutionLetter.problem.noDay')] : []),
  ]
}

/** The readers of a project open its letters and drafts. An addressee opens only the letter that was sent to them. */
async function printLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const project = await visibleProject(db, ability, idParam(ctx))
  const letter = project
    ? (await lettersAndDraftsOf(db, [project.id])).find(({id}) => id === ctx.params.letter)
    : await ownLetter(db, ability, String(ctx.params.letter))
  if (!letter || letter.projectId !== idParam(ctx)) throw notFound()
  if (!isDraftLetter(letter) && (await lastEdition(db, oversightLetter.name, letter.id)) === 0) throw notFound()
  const options = project ? {} : {back: assignedLetterPath(letter.id), latestOnly: await wasReaddressed(db, letter.id)}
  await showIssued(ctx, deps, oversightLetter, letter.id, options)
}

/** Finds the unit that matches the name of the project's agency, if there is one. */
async function agencyOf({db}: Deps, {unitId, agency}: OversightProjectTable) {
  const {owner} = await (await ownerFinder(db, unitId))(agency)
  return {ownerUnitId: owner.ownerUnitId}
}

async function letterToWrite(ctx: Ctx, deps: Deps) {
  const record = await projectWithLetter(ctx, deps)
  return {...record, units: await unitsAround(deps.db, record.unitId)}
}

/**
 * Loads the project in the URL, with the letter and the visit that the letter is about. Requires permission to edit the
 * project.
 */
async function projectWithLetter(ctx: Ctx, deps: Deps) {
  const project = await editableProjectOf(ctx, deps)
  const letters = ctx.params.letter ? await lettersAndDraftsOf(deps.db, [project.id]) : []
  const letter = letters.find(({id}) => id === ctx.params.letter) ?? null
  if (ctx.params.letter && !letter) throw notFound()
  const visitId = letter ? letter.visitId : (ctx.params.visit ?? null)
  const visits = visitId ? await visitsOf(deps.db, ctx.state.caller.ability, [project.id]) : []
  const visit = visits.find(({id, found}) => id === visitId && (letter !== null || found !== 'nothing')) ?? null
  if (visitId && !visit) throw notFound()
  return {...project, letter, visit}
}
