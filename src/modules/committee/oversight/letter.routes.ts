import type {Deps} from '#core'
import {notFound} from '#lib'
import {filesFor} from '#services/files'
import {scanChoice} from '#services/from-paper'
import type {Day} from '#thai'
import {type Ctx, loadEntry, type Routes, withdrawalForm} from '#web'
import {problemAt} from '#web/fields'
import {letterSubject} from '../assignment/assignment.ts'
import {ownerFinder, unitsAround} from '../assignment/owner.ts'
import {answerWithdrawal, changeLetter, recordAnswer, recordLetter} from './letter.actions.ts'
import {addresseeName} from './letter.page.ts'
import {lettersOf} from './letter.store.ts'
import {addressees} from './letter.ts'
import {answerFields, letterFields} from './oversight.fields.ts'
import {editableProjectOf, projectForms} from './oversight.routes.ts'
import {visitsOf} from './oversight.store.ts'
import {projectPath} from './oversight.ts'
import type {OversightProjectTable} from './tables.ts'

const one = projectPath(':id')

export function letterRoutes(router: Routes, deps: Deps): void {
  const form = projectForms(router, deps)
  function checkDay(field: string, day: Day | undefined, earliest: Day | undefined, tooEarly: string) {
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
      fields: letterFields,
      widgets: ({units, ...project}, t) => ({
        ownerUnitId: {options: units.map(({id, label}) => ({value: id, label}))},
        addressee: {options: addressees.map((value) => ({value, label: addresseeName(value, project, t)}))},
      }),
      values: ({letter, visit}) => letter ?? (visit ? {} : {addressee: 'agency'}),
      suggest: ({letter, ...project}) => (letter ? null : agencyOf(deps, project)),
      version: ({letter}) => letter?.version,
      check: ({sentOn, dueOn, ownerUnitId}, {visit, units}) => [
        ...(ownerUnitId && !units.some(({id}) => id === ownerUnitId)
          ? [problemAt('ownerUnitId', 'form.choiceUnknown')]
          : []),
        ...checkDay('sentOn', sentOn, visit?.visitedOn, 'oversight.problem.beforeTheVisit'),
        ...(sentOn && dueOn && dueOn < sentOn ? [problemAt('dueOn', 'assignment.problem.beforeLetter')] : []),
      ],
      run: (tx, {id, letter, visit}, input, {version}) =>
        letter
          ? changeLetter(tx, {projectId: id, id: letter.id}, {...input, version})
          : recordLetter(tx, id, visit?.id ?? null, input),
      flash,
    })
  const editable = (ctx: Ctx) => editableProjectOf(ctx, deps)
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

/** The unit that the project's agency is, if it is a known one. */
async function agencyOf({db}: Deps, {unitId, agency}: OversightProjectTable) {
  const {owner} = await (await ownerFinder(db, unitId))(agency)
  return {ownerUnitId: owner.ownerUnitId}
}

async function letterToWrite(ctx: Ctx, deps: Deps) {
  const record = await projectWithLetter(ctx, deps)
  return {...record, units: await unitsAround(deps.db, record.unitId)}
}

/** The project of the address, with the letter and the visit it is about, for whoever keeps them. */
async function projectWithLetter(ctx: Ctx, deps: Deps) {
  const project = await editableProjectOf(ctx, deps)
  const letters = ctx.params.letter ? await lettersOf(deps.db, [project.id]) : []
  const letter = letters.find(({id}) => id === ctx.params.letter) ?? null
  if (ctx.params.letter && !letter) throw notFound()
  const visitId = letter ? letter.visitId : (ctx.params.visit ?? null)
  const visits = visitId ? await visitsOf(deps.db, ctx.state.caller.ability, [project.id]) : []
  const visit = visits.find(({id, found}) => id === visitId && (letter !== null || found !== 'nothing')) ?? null
  if (visitId && !visit) throw notFound()
  return {...project, letter, visit}
}
