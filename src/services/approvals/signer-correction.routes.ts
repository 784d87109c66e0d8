// The form that corrects who made a signature on paper.
import type {Deps} from '#core'
import {forbidden, orNotFound} from '#lib'
import {type Ctx, correctionReason, field, idParam, translatorFor} from '#web'
import {listDecisionSteps} from './decision.store.ts'
import {signerCorrectionPath} from './decision.ts'
import {buildSignatureSection, pickFormFields, scanField, signerFields, signerWidgets} from './paper-form.ts'
import {listEligibleSigners} from './paper-signers.ts'
import {loadDecisionFromPath, type RequestForms} from './request-forms.ts'
import {assertSignerCorrectable, canCorrectSigner, correctPaperSigner} from './signer-correction.actions.ts'

const plainName = (part: string) => part

export function signerCorrectionRoutes(form: RequestForms, deps: Deps): void {
  form('signerCorrection', {
    path: signerCorrectionPath(':id', ':step'),
    async load(ctx: Ctx) {
      const decision = await loadDecisionFromPath(ctx, deps)
      const step = orNotFound(
        (await listDecisionSteps(deps.db, decision.id)).find(({id}) => id === idParam(ctx, 'step')),
      )
      if (!step.signedOn || !canCorrectSigner(ctx.state.caller.ability, decision, step)) throw forbidden()
      return {decision, step, day: step.signedOn}
    },
    requireOpen: ({decision}) => assertSignerCorrectable(deps.db, decision),
    fields: {
      ...signerFields,
      scan: field.file({...scanField, help: 'decision.signerCorrection.scanHelp', optional: true}),
      reason: correctionReason,
    },
    widgets: async ({step, day}, _, ctx) =>
      signerWidgets(ctx, deps, {step, able: await listEligibleSigners(deps, deps.db, step, day)}, plainName),
    version: ({decision}) => decision.version,
    lead: ({step, day}) => ({name: step.signedByName ?? '', day}),
    view: 'approvals/paper/record',
    model: async ({step}, {form: shown, page}, ctx) => ({
      ...(await page()),
      differences: null,
      first: null,
      sections: [buildSignatureSection(shown, translatorFor(ctx)(`decision.office.${step.office}`), plainName)],
      last: pickFormFields(shown, 'scan', 'reason'),
    }),
    run: (tx, {decision, step}, input, {version}) =>
      correctPaperSigner(tx, deps, decision.id, {...input, stepId: step.id, version}),
  })
}
