// The form that records the signatures on the slip of an approval request.
import {can, type Deps} from '#core'
import {invalidField} from '#lib'
import {listDuplicateRegistryNumberQuestions} from '#services/documents'
import type {Day} from '#thai'
import {type Ctx, callout, rowField, translatorFor} from '#web'
import {buildFieldError} from '#web/fields'
import {defaultApprovalFormValues, signatureWidgets} from './decision.page.ts'
import {listDecisionSteps, lockDecision} from './decision.store.ts'
import {decisionPath, isSuccessfulDecisionState, listLatestApprovalSteps, loadApprovalKinds} from './decision.ts'
import {readMemorandumNumber} from './memorandum-number.ts'
import {type PaperSignatureInput, recordPaperSignatures} from './on-paper.actions.ts'
import {
  buildLaterApproverFields,
  buildSignatureSection,
  buildStepSignerWidgets,
  defaultSignerOption,
  listStepsOpenForPaperSignature,
  paperSignatureFields,
  pickFormFields,
  type StepOpenForPaperSignature,
} from './paper-form.ts'
import {isNumberEntered} from './record-numbering.ts'
import {
  approvalRequestViewPath,
  buildGuardedApprovalFormOptions,
  loadDecisionFromPath,
  type RequestForms,
} from './request-forms.ts'
import {buildRequestDifferencesNotice} from './request-warnings.ts'
import {canEnterRegistryNumber} from './signed-original.ts'
import type {DecisionStepTable} from './tables.ts'

const requestPathPattern = decisionPath(':id')

/**
 * Returns a function that builds the form field names for one approver's signature. The current approver uses plain
 * names such as `outcome`. Later approvers get their step number as a suffix, such as `outcome-2`.
 */
const stepFieldNamer = (stops: readonly StepOpenForPaperSignature[], step: DecisionStepTable) => (part: string) =>
  step.place === stops[0]?.step.place ? part : rowField(part, step.place)

/** Returns the date of the last signature that the form states. */
const findLastSignatureDate = ({signedOn, later}: {signedOn: Day; later: {signedOn: Day | null}[]}): Day =>
  later.findLast((each) => each.signedOn)?.signedOn ?? signedOn

export function paperSignatureRoutes(form: RequestForms, deps: Deps): void {
  const guarded = buildGuardedApprovalFormOptions(deps)
  form('paper', {
    ...guarded,
    path: `${requestPathPattern}/paper`,
    async load(ctx: Ctx) {
      const {ability} = ctx.state.caller
      const decision = await loadDecisionFromPath(ctx, deps)
      const steps = await listDecisionSteps(deps.db, decision.id)
      const stops = await listStepsOpenForPaperSignature(deps, ability, decision, steps)
      const needsScan = stops.some(({step}) => !can(ability, 'record', 'DecisionStep', step))
      const reachesLastStep = stops.at(-1)?.step.id === listLatestApprovalSteps(steps).at(-1)?.id
      const kind = reachesLastStep ? (await loadApprovalKinds(deps.modules)).get(decision.matter) : undefined
      const {subjectId} = decision
      const printed = kind?.printed
      const takesNumber = printed && (await canEnterRegistryNumber(deps, deps.db, ctx.state.caller, printed, subjectId))
      const numbering = (await kind?.numbering?.isAllowed(deps.db, ability, subjectId)) ? kind?.numbering : undefined
      return {decision, steps, stops, needsScan, printed, takesNumber, numbering, allowed: stops.length > 0}
    },
    fields: paperSignatureFields,
    adapt: ({stops, printed, takesNumber, numbering}) => ({
      ...numbering?.fields,
      later: buildLaterApproverFields(stops.slice(1).map(({step}) => step.place)),
      ...(!takesNumber && {letter: null}),
      ...(!printed && !numbering && {signerChanges: null}),
    }),
    async widgets({decision, steps, stops, needsScan, numbering}, t) {
      const help = (await loadApprovalKinds(deps.modules)).get(decision.matter)?.remarks?.help
      const offices = stops.map((stop) => {
        const named = stepFieldNamer(stops, stop.step)
        const {outcome, returnTo} = signatureWidgets(stop.step, steps, t)
        // Only the first approver's decision is required. The approvers after them may not have signed yet.
        const optional = stop !== stops[0]
        return {
          ...buildStepSignerWidgets(stop.able, named),
          [named('outcome')]: {...outcome, optional},
          [named('returnTo')]: returnTo,
          [named('words')]: help ? {help} : {},
        }
      })
      const scan = needsScan ? {optional: false} : {help: 'decision.paper.scanLater'}
      const label = numbering && {label: 'decision.paper.scanWithDocument'}
      const own = await numbering?.widgets?.(deps, decision.subjectId, t)
      return Object.assign({scan: {...scan, ...label}}, own, ...offices)
    },
    values: ({stops}) =>
      Object.assign(
        {...defaultApprovalFormValues},
        ...stops.map((stop) => ({
          [stepFieldNamer(stops, stop.step)('signer')]: defaultSignerOption(stop),
        })),
      ),
    view: ({allowed}) => (allowed ? 'approvals/paper/record' : approvalRequestViewPath),
    async model(record, shown, ctx) {
      const {stops, numbering} = record
      const t = translatorFor(ctx)
      const sections = stops.map(({step}) =>
        buildSignatureSection(shown.form, t(`decision.office.${step.office}`), stepFieldNamer(stops, step)),
      )
      const page = await guarded.model(record, shown, ctx)
      if (!record.allowed) return page
      const notice = await buildRequestDifferencesNotice(deps, ctx.state.caller.ability, record.decision, t)
      // Hide the button that replaces an outdated request with a new one. The user is here to enter a signature on the
      // old printout, which would be impossible once the request was replaced.
      const differences = notice && {...notice, update: null}
      const kind = (await loadApprovalKinds(deps.modules)).get(record.decision.matter)
      const doubt = await kind?.doubt?.(deps.db, record.decision.subjectId, t)
      return {
        ...page,
        doubt: doubt ? callout('attention', null, doubt) : null,
        differences,
        first: null,
        sections,
        last: {
          list: [
            ...pickFormFields(shown.form, 'letter', ...Object.keys(numbering?.fields ?? {})).list,
            ...pickFormFields(shown.form, 'scan', 'signerChanges').list,
          ],
        },
      }
    },
    check: ({later = [], ...input}, {numbering}) => [
      ...later.flatMap(({key, signedOn, outcome}) =>
        signedOn && !outcome ? [buildFieldError(rowField('outcome', key), 'form.choiceRequired')] : [],
      ),
      ...(numbering && input.signerChanges && !isNumberEntered(numbering, input)
        ? [buildFieldError('signerChanges', 'decision.problem.changesNeedNumber')]
        : []),
    ],
    async questions({decision, printed, numbering}, input) {
      const {letter} = input
      const signedOn = findLastSignatureDate(input)
      if (numbering && isNumberEntered(numbering, input))
        return numbering.questions(deps, decision.subjectId, {...input, signedOn})
      if (!printed || letter === (await readMemorandumNumber(deps, deps.db, decision)).letter) return []
      return listDuplicateRegistryNumberQuestions(deps.db, letter, signedOn, {
        kind: printed.name,
        subjectId: decision.subjectId,
      })
    },
    async run(tx, {decision, stops, numbering}, input, {version}) {
      const {later, scan, letter, signerChanges, ...first} = input
      const pens = new Map<number, PaperSignatureInput>(stops[0] && [[stops[0].step.place, first]])
      for (const {key, signedOn, outcome, ...rest} of later)
        if (signedOn && outcome) pens.set(Number(key), {...rest, ...defaultApprovalFormValues, signedOn, outcome})
      await recordPaperSignatures(tx, deps, decision.id, {
        version,
        pens,
        scan,
        ...(!numbering && {registration: {letter, signerChanges}}),
        fieldOf: (part, at) => stepFieldNamer(stops, at)(part),
      })
      if (!numbering || !isNumberEntered(numbering, input)) return
      const ended = await lockDecision(tx.db, decision.id)
      if (!ended || !isSuccessfulDecisionState(ended.state))
        throw invalidField(Object.keys(numbering.fields)[0] ?? '', 'decision.problem.notIssued')
      await numbering.issue(tx, deps, decision.subjectId, {...input, signedOn: findLastSignatureDate(input)})
    },
    flash: 'decision.said.recorded',
  })
}
