import type {Deps, Translate} from '#core'
import {conflict, forbidden, newId, notFound} from '#lib'
import {
  findSignerChanges,
  listDuplicateRegistryNumberQuestions,
  signedDocumentPart,
  signedOriginalFields,
} from '#services/documents'
import {listFileViews} from '#services/files'
import {buildScanOptions} from '#services/signatures'
import {buildFormWidgets, type Ctx, correctionReason, field, formModel, type Routes, translatorFor} from '#web'
import {docketStepById} from '../docket/docket.store.ts'
import {docketStepPath, docketStepSubject} from '../docket/docket.ts'
import {buildDocketRedirectOptions, canStillReadDocket, createDocketFormGroup} from '../docket/docket-form.ts'
import {lockDocket, requireDocket} from '../docket/lock.ts'
import {findDocketStepKind} from '../kinds.ts'
import {clearNameConfirmations} from '../step/disclosure.ts'
import {listOrderNumberConfirmations} from '../step/order-number.ts'
import {docketStepDocumentTemplate} from '../step/paper.ts'
import {canEditStepDocumentNumber} from '../step/step.actions.ts'
import {formatStepName} from '../step/step.page.ts'
import {buildStepForm, restoreStepAnswers, stepDateFields} from '../step/step-form.ts'
import {createDocketCorrectionPreview} from './consequences.ts'
import {
  buildStepCorrectionContext,
  correctStep,
  loadStepVersion,
  stepCorrectionFields,
  withdrawMistakenDocketSteps,
} from './correction.actions.ts'
import {canCorrectDocketStep, canDeleteStepFiles} from './correction.ts'
import {recordStepNumberAndDate} from './numbering.actions.ts'

async function loadStep(ctx: Ctx, deps: Deps) {
  const opened = await requireDocket(ctx, deps, 'inquire')
  const row = await docketStepById(deps.db, String(ctx.params.step))
  if (row?.docketId !== opened.docket.id) throw notFound()
  if (!opened.allowed[findDocketStepKind(row.kind)?.by ?? 'edit']) throw forbidden()
  return {...opened, who: null, today: deps.clock.today(), deps, db: deps.db, ability: ctx.state.caller.ability, row}
}

type LoadedStep = Awaited<ReturnType<typeof loadStep>>

export function stepCorrectionRoutes(router: Routes, deps: Deps): void {
  const form = createDocketFormGroup(router, deps, 'docket')
  const common = (name: string) => ({
    path: `${docketStepPath(':id', ':step')}/${name}`,
    load: (ctx: Ctx) => loadStep(ctx, deps),
    page: ({row, ...opened}: LoadedStep, t: Translate) => ({
      lead: t(`docket.${name}.lead`, {step: formatStepName(opened, row.kind, row.accusedId, t), day: row.onDay}),
      verb: t(`docket.${name}.title`),
    }),
    ...buildDocketRedirectOptions(() => `docket.said.${name}`),
  })
  form('correction', {
    ...common('correction'),
    adapt: () => stepDateFields,
    questions: (at, days, {state}) =>
      listOrderNumberConfirmations(at, findDocketStepKind(at.row.kind), {
        letter: state.body.letter,
        onDay: Reflect.get(days, 'onDay'),
      }),
    values: ({row}) => ({onDay: row.onDay}),
    follows: createDocketCorrectionPreview(deps),
    async model({row, ...now}, {page, state}, ctx) {
      const kind = findDocketStepKind(row.kind)
      if (!kind || !canCorrectDocketStep(row)) throw conflict('docket.problem.stays')
      const t = translatorFor(ctx)
      const at = buildStepCorrectionContext(now, row)
      const wrongScans = canDeleteStepFiles(kind)
        ? buildScanOptions(await listFileViews(deps, docketStepSubject, row.id, t))
        : null
      const fields = [
        ...(await buildStepForm(kind, at, t, ctx)).fields,
        ...buildFormWidgets(stepCorrectionFields, 'docket', t, {wrongScans}).visible,
      ]
      const definition = {fields, submission: newId(), version: await loadStepVersion(deps.db, row)}
      const values = state.values ?? clearNameConfirmations(await restoreStepAnswers(kind, at, row))
      const shown = await page()
      return {...shown, form: {...formModel(definition, values, state.problems, t), confirmed: shown.form.confirmed}}
    },
    async run(tx, {row}, _, {version, ctx: {state}}) {
      await correctStep(tx, deps, row, {body: state.body, uploads: state.uploads, version})
      return canStillReadDocket(tx, row.docketId)
    },
  })
  form('withdrawal', {
    ...common('withdrawal'),
    fields: {reason: correctionReason},
    follows: createDocketCorrectionPreview(deps),
    async run(tx, {row}, {reason}) {
      await withdrawMistakenDocketSteps(tx, deps, row.docketId, [row.id], reason)
      return canStillReadDocket(tx, row.docketId)
    },
  })
  form('number', {
    ...common('number'),
    fields: {
      letter: field.text(120),
      signedOn: field.date({label: 'paperRecord.field.doneOn', optional: true}),
      ...signedOriginalFields,
      reason: field.asRemovableField(correctionReason),
    },
    adapt: ({row}) => (row.letter !== null && canEditStepDocumentNumber(row) ? {} : {reason: null}),
    values: async ({row}) => ({
      letter: row.letter,
      signedOn: row.onDay,
      signerChanges: await findSignerChanges(deps.db, docketStepDocumentTemplate.name, row.id),
    }),
    part: signedDocumentPart(deps, docketStepDocumentTemplate, {
      day: 'signedOn',
      subjectId: ({row}: LoadedStep) => row.id,
    }),
    // Ask the user to confirm a letter number that is already in use. An order does not get that question, because the
    // register of orders rejects duplicate numbers outright.
    questions: ({row, ...at}, {letter, signedOn}) =>
      findDocketStepKind(row.kind)?.isOrder
        ? listOrderNumberConfirmations(at, findDocketStepKind(row.kind), {letter, onDay: signedOn ?? row.onDay})
        : listDuplicateRegistryNumberQuestions(deps.db, letter, signedOn ?? row.onDay, {
            kind: docketStepDocumentTemplate.name,
            subjectId: row.id,
          }),
    async run(tx, {row}, input) {
      await lockDocket(tx, row.docketId)
      await recordStepNumberAndDate(tx, deps, row.id, input)
      return canStillReadDocket(tx, row.docketId)
    },
  })
}
