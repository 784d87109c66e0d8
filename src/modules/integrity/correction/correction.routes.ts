import type {Deps, Translate} from '#core'
import {conflict, forbidden, newId, notFound} from '#lib'
import {attachOriginal, duplicateNumberQuestions, originalFields, signerChangesOf} from '#services/documents'
import {filesFor} from '#services/files'
import {scanChoice} from '#services/from-paper'
import {type Ctx, correctionReason, field, formModel, type Routes, translatorFor, widgetsOf} from '#web'
import {stepById} from '../docket/docket.store.ts'
import {docketRecord, stepPath, stepSubject} from '../docket/docket.ts'
import {docketForms, staysOpen, unlessShutOut} from '../docket/docket-form.ts'
import {lockDocket, openDocket} from '../docket/lock.ts'
import {kindOf} from '../kinds.ts'
import {orderNumberQuestions} from '../step/order-number.ts'
import {stepTemplate} from '../step/paper.ts'
import {mayNumber} from '../step/step.actions.ts'
import {stepName} from '../step/step.page.ts'
import {formOf, stepDays, storedAnswers} from '../step/step-form.ts'
import {consequences} from './consequences.ts'
import {correcting, correctionFields, correctStep, versionOf, withdrawSteps} from './correction.actions.ts'
import {mayCorrect, mayDeleteFiles} from './correction.ts'
import {recordNumberAndDate} from './numbering.actions.ts'

async function loadStep(ctx: Ctx, deps: Deps) {
  const opened = await openDocket(ctx, deps, 'inquire')
  const row = await stepById(deps.db, String(ctx.params.step))
  if (row?.docketId !== opened.docket.id) throw notFound()
  if (!opened.allowed[kindOf(row.kind)?.by ?? 'edit']) throw forbidden()
  return {...opened, who: null, today: deps.clock.today(), deps, db: deps.db, ability: ctx.state.caller.ability, row}
}

type Loaded = Awaited<ReturnType<typeof loadStep>>

export function stepCorrectionRoutes(router: Routes, deps: Deps): void {
  const form = docketForms(router, deps, 'docket')
  const common = (name: string) => ({
    path: `${stepPath(':id', ':step')}/${name}`,
    load: (ctx: Ctx) => loadStep(ctx, deps),
    page: ({row, ...opened}: Loaded, t: Translate) => ({
      lead: t(`docket.${name}.lead`, {step: stepName(opened, row.kind, row.accusedId, t), day: row.onDay}),
      verb: t(`docket.${name}.title`),
    }),
    ...unlessShutOut(() => `docket.said.${name}`),
  })
  form('correction', {
    ...common('correction'),
    adapt: () => stepDays,
    questions: (at, days, {state}) =>
      orderNumberQuestions(at, kindOf(at.row.kind), {letter: state.body.letter, onDay: Reflect.get(days, 'onDay')}),
    values: ({row}) => ({onDay: row.onDay}),
    follows: consequences(deps),
    async model({row, ...now}, {page, state}, ctx) {
      const kind = kindOf(row.kind)
      if (!kind || !mayCorrect(row)) throw conflict('docket.problem.stays')
      const t = translatorFor(ctx)
      const at = correcting(now, row)
      const wrongScans = mayDeleteFiles(kind) ? scanChoice(await filesFor(deps, stepSubject, row.id, t)) : null
      const fields = [
        ...(await formOf(kind, at, t, ctx)).fields,
        ...widgetsOf(correctionFields, 'docket', t, {wrongScans}).visible,
      ]
      const definition = {fields, submission: newId(), version: await versionOf(deps.db, row)}
      const values = state.values ?? (await storedAnswers(kind, at, row))
      const shown = await page()
      return {...shown, form: {...formModel(definition, values, state.problems, t), confirmed: shown.form.confirmed}}
    },
    async run(tx, {row}, _, {version, ctx: {state}}) {
      await correctStep(tx, deps, row, {body: state.body, uploads: state.uploads, version})
      return staysOpen(tx, row.docketId)
    },
  })
  form('withdrawal', {
    ...common('withdrawal'),
    fields: {reason: correctionReason},
    follows: consequences(deps),
    async run(tx, {row}, {reason}) {
      await withdrawSteps(tx, deps, row.docketId, [row.id], reason)
      return staysOpen(tx, row.docketId)
    },
  })
  form('number', {
    ...common('number'),
    fields: {
      letter: field.text(120),
      signedOn: field.date({label: 'original.field.signedOn', optional: true}),
      ...originalFields,
      reason: field.omissible(correctionReason),
    },
    adapt: ({row}) => (row.letter !== null && mayNumber(row) ? {} : {reason: null}),
    values: async ({row}) => ({
      letter: row.letter,
      signedOn: row.onDay,
      signerChanges: await signerChangesOf(deps.db, stepTemplate.name, row.id),
    }),
    // Orders need no confirmation of a duplicate number, because the register of orders rejects a number that is taken.
    questions: ({row, ...at}, {letter, signedOn}) =>
      kindOf(row.kind)?.isOrder
        ? orderNumberQuestions(at, kindOf(row.kind), {letter, onDay: signedOn ?? row.onDay})
        : duplicateNumberQuestions(deps.db, letter, signedOn ?? row.onDay, {
            kind: stepTemplate.name,
            subjectId: row.id,
          }),
    async run(tx, {row, docket}, input) {
      await lockDocket(tx, row.docketId)
      // Attach the signed original to the edition that was signed first. The numbered edition then inherits it.
      await attachOriginal(tx, deps, {kind: stepTemplate.name, subjectId: row.id, record: docketRecord(docket)}, input)
      await recordNumberAndDate(tx, deps, row.id, input)
      return staysOpen(tx, row.docketId)
    },
  })
}
