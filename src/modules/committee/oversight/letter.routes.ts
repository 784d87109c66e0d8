import {type Deps, rowById} from '#core'
import {notFound, orNotFound} from '#lib'
import {
  buildDraftLinksNotice,
  findLastEditionNumber,
  type SignedOriginalScanInput,
  showIssuedDocument,
  signedDocumentPart,
  signedOriginalFields,
} from '#services/documents'
import {listFileViews} from '#services/files'
import {buildScanOptions} from '#services/signatures'
import type {Day} from '#thai'
import {type Ctx, createChildEntryLoader, idParam, type Routes, withdrawalForm} from '#web'
import {buildFieldError} from '#web/fields'
import {findOwnAssignedLetter} from '../assignment/assignment.store.ts'
import {assignedLetterPath, oversightLetterSubject} from '../assignment/assignment.ts'
import {createTaskOwnerResolver, listOpenProvinceUnits} from '../assignment/owner.ts'
import {
  changeOversightLetter,
  oversightAnswerWithdrawal,
  recordOversightAnswer,
  recordOversightLetter,
} from './letter.actions.ts'
import {loadOversightLetterSigning, oversightLetterTemplate} from './letter.paper.ts'
import {listLettersAndDrafts, listSentOversightLetters} from './letter.store.ts'
import {isDraftLetter, letterPrintPath, oversightAddressees} from './letter.ts'
import {wasLetterAddresseeChanged} from './letter-document.ts'
import {type OversightLetterInput, oversightAnswerFields, oversightLetterFields} from './oversight.fields.ts'
import {oversightDateOrder} from './oversight.invariants.ts'
import {createOversightProjectFormGroup, requireEditableProject} from './oversight.routes.ts'
import {canReadLetterAnswers, listOversightVisits, visibleProject} from './oversight.store.ts'
import {projectPath} from './oversight.ts'
import type {OversightLetterTable, OversightProjectTable, OversightVisitTable} from './tables.ts'

type LetterFormData = Awaited<ReturnType<typeof loadLetterFormData>>

const projectRoute = projectPath(':id')

export function oversightLetterRoutes(router: Routes, deps: Deps): void {
  const form = createOversightProjectFormGroup(router, deps)
  function checkDates(
    letter: OversightLetterTable | null,
    visit: OversightVisitTable | null,
    dates: Partial<Record<'sentOn' | 'dueOn' | 'answeredOn', Day | null | undefined>>,
  ) {
    const visits = visit ? [visit] : []
    const before = {visits, letters: letter && isSent(letter) ? [letter] : []}
    const after = {visits, letters: [{...letter, visitId: visit?.id ?? null, ...dates}]}
    return oversightDateOrder.listProblems(deps.clock.today(), after, before)
  }
  for (const [name, path, flash] of [
    ['advice', 'advice', 'oversight.said.advised'],
    ['notice', 'visits/:visit/notice', 'oversight.said.notified'],
    ['letterChange', 'letters/:letter', 'oversight.said.letterChanged'],
  ] as const)
    form(name, {
      path: `${projectRoute}/${path}`,
      load: (ctx) => loadLetterFormData(ctx, deps),
      fields: {...oversightLetterFields, ...signedOriginalFields},
      widgets: ({units, letter}, t) => ({
        ...(isSent(letter) && {scan: null, signerChanges: null}),
        ownerUnitId: {options: units.map(({id, label}) => ({value: id, label}))},
        addressee: {options: oversightAddressees.map((value) => ({value, label: t(`oversight.addressee.${value}`)}))},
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
              callout: buildDraftLinksNotice(t, oversightLetterTemplate.name, letter.id, letterPrintPath(letter)),
            }
          : {},
      part: signedDocumentPart<LetterFormData>(deps, oversightLetterTemplate, {
        day: 'sentOn',
        number: 'letter',
        subjectId: ({letter}) => letter?.id ?? '',
        async signing({committeeId, unitId, letter}) {
          const committee = orNotFound(await rowById(deps.db, 'committee', committeeId))
          return loadOversightLetterSigning(
            deps,
            deps.db,
            committee,
            unitId,
            isSent(letter) ? letter?.sentOn : undefined,
          )
        },
      }),
      suggest: ({letter, ...project}) => (letter ? null : findAgencyUnit(deps, project)),
      version: ({letter}) => letter?.version,
      check: ({sentOn, dueOn, ownerUnitId, ...input}, {letter, visit, units}) => [
        ...checkNumberAndDate(input, sentOn, isSent(letter)),
        ...(ownerUnitId && !units.some(({id}) => id === ownerUnitId)
          ? [buildFieldError('ownerUnitId', 'form.choiceUnknown')]
          : []),
        ...checkDates(letter, visit, {sentOn, dueOn}),
      ],
      async run(tx, {id, letter, visit}, input, {version}) {
        if (letter) await changeOversightLetter(tx, deps, {projectId: id, id: letter.id}, {...input, version})
        else await recordOversightLetter(tx, deps, id, visit?.id ?? null, input)
        if (input.letter === null) return 'oversight.said.drafted'
        return letter && isDraftLetter(letter) ? 'oversight.said.issued' : flash
      },
      flash: (key) => key,
    })
  router.get(`${projectRoute}/letters/:letter/print`, (ctx) => printLetter(ctx, deps))
  async function editable(ctx: Ctx) {
    const project = await requireEditableProject(ctx, deps)
    if (!canReadLetterAnswers(ctx.state.caller.ability, project.id)) throw notFound()
    return project
  }
  const sentLetter = createChildEntryLoader(deps, editable, (db, id) => listSentOversightLetters(db, [id]), 'letter')
  form('answer', {
    path: `${projectRoute}/letters/:letter/answer`,
    load: sentLetter,
    fields: oversightAnswerFields,
    widgets: async ({entry}, t) => ({
      wrongScans: buildScanOptions(await listFileViews(deps, oversightLetterSubject, entry.id, t)),
    }),
    values: ({entry}) => entry,
    version: ({entry}) => entry.version,
    check: ({answeredOn}, {entry}) => checkDates(entry, null, {answeredOn}),
    run: (tx, {id, entry}, input, {version}) =>
      recordOversightAnswer(tx, {projectId: id, id: entry.id}, {...input, version}),
    flash: 'oversight.said.answered',
  })
  form('answerWithdrawal', {
    path: `${projectRoute}/letters/:letter/answer/withdrawal`,
    load: sentLetter,
    ...withdrawalForm(deps, oversightAnswerWithdrawal),
    page: () => ({grave: true}),
  })
}

const isSent = (letter: OversightLetterTable | null): boolean => letter !== null && !isDraftLetter(letter)

/**
 * Requires a letter's number and date unless it is still a draft. It stops being a draft once it has a number, date,
 * scan or signer's changes. A letter that was already sent always needs both.
 */
function checkNumberAndDate(
  {letter, scan, signerChanges}: Partial<OversightLetterInput> & SignedOriginalScanInput,
  sentOn: Day | null | undefined,
  wasSent: boolean,
) {
  if (!wasSent && !letter && !sentOn && !scan && !signerChanges) return []
  return [
    ...(letter === null ? [buildFieldError('letter', 'resolutionLetter.problem.noNumber')] : []),
    ...(sentOn === null ? [buildFieldError('sentOn', 'resolutionLetter.problem.noDay')] : []),
  ]
}

/**
 * A user who may read a project may view all its letters and drafts. An addressee may view only the letter that was
 * sent to them.
 */
async function printLetter(ctx: Ctx, deps: Deps): Promise<void> {
  const {db} = deps
  const {ability} = ctx.state.caller
  const project = await visibleProject(db, ability, idParam(ctx))
  const letter = project
    ? (await listLettersAndDrafts(db, [project.id])).find(({id}) => id === ctx.params.letter)
    : await findOwnAssignedLetter(db, ability, String(ctx.params.letter))
  if (!letter || letter.projectId !== idParam(ctx)) throw notFound()
  if (!isDraftLetter(letter) && (await findLastEditionNumber(db, oversightLetterTemplate.name, letter.id)) === 0)
    throw notFound()
  const options = project
    ? {}
    : {back: assignedLetterPath(letter.id), latestOnly: await wasLetterAddresseeChanged(db, letter.id)}
  await showIssuedDocument(ctx, deps, oversightLetterTemplate, letter.id, options)
}

/** Finds the unit that matches the name of the project's agency, if there is one. */
async function findAgencyUnit({db}: Deps, {unitId, agency}: OversightProjectTable) {
  const {owner} = await (await createTaskOwnerResolver(db, unitId))(agency)
  return {ownerUnitId: owner.ownerUnitId}
}

async function loadLetterFormData(ctx: Ctx, deps: Deps) {
  const record = await projectWithLetter(ctx, deps)
  return {...record, units: await listOpenProvinceUnits(deps.db, record.unitId)}
}

/**
 * Loads the project in the URL, with the letter and the visit that the letter is about. Requires permission to edit the
 * project.
 */
async function projectWithLetter(ctx: Ctx, deps: Deps) {
  const project = await requireEditableProject(ctx, deps)
  const letters = ctx.params.letter ? await listLettersAndDrafts(deps.db, [project.id]) : []
  const letter = letters.find(({id}) => id === ctx.params.letter) ?? null
  if (ctx.params.letter && !letter) throw notFound()
  const visitId = letter ? letter.visitId : (ctx.params.visit ?? null)
  const visits = visitId ? await listOversightVisits(deps.db, ctx.state.caller.ability, [project.id]) : []
  const visit = visits.find(({id, found}) => id === visitId && (letter !== null || found !== 'nothing')) ?? null
  if (visitId && !visit) throw notFound()
  return {...project, letter, visit}
}
