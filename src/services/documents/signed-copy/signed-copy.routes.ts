import type {Deps} from '#core'
import {orNotFound, type Problem} from '#lib'
import {type Day, isDay} from '#thai'
import {type Ctx, field, formGroup, parseQueryParams, type Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {signedOriginalFields} from '../original/original.fields.ts'
import {sendScanFile} from '../original/original.page.ts'
import {listDuplicateRegistryNumberQuestions} from '../original/original.ts'
import {signedCopiesPath} from '../paths.ts'
import type {ClosingBalance} from '../tables.ts'
import {addSignedCopy, correctSignedCopy, loadSignedCopies, loadSignedCopy} from './signed-copy.actions.ts'
import {signedCopyLabel} from './signed-copy.page.ts'

const copyFields = {
  letter: field.text(120, {optional: true, help: true}),
  signedOn: field.date({usualWithin: 330}),
  ...signedOriginalFields,
  closingOn: field.date({optional: true, help: true}),
  closingCount: field.integer(0, 1_000_000, {optional: true}),
  closingAmount: field.money({zero: true}, {optional: true}),
}

type SignedDocument = Awaited<ReturnType<typeof loadSignedCopies>>

const balanceNames = ['closingOn', 'closingCount', 'closingAmount'] as const

const adaptBalanceFields = ({template}: SignedDocument) =>
  template?.readClosingBalance ? {} : {closingOn: null, closingCount: null, closingAmount: null}

/** Checks that the closing balance's date, count and amount are either all filled in or all empty. */
const validateBalance = (input: Partial<ClosingBalance>): Problem[] =>
  balanceNames.some((name) => (input[name] ?? null) !== null)
    ? balanceNames
        .filter((name) => input[name] === null)
        .map((name) => buildFieldError(name, 'original.problem.partialBalance'))
    : []

/**
 * Reads the date, count and amount of a report's closing balance from the form. Returns undefined if the request did
 * not include these fields, so that the stored balance stays unchanged.
 */
const readSentBalance = ({closingOn, closingCount, closingAmount}: ClosingBalance, {state}: Ctx) =>
  state.body.closingOn === undefined ? undefined : {closingOn, closingCount, closingAmount}

const readCopyAddress = ({params: {kind = '', id = '', edition}}: Ctx) => ({
  name: kind,
  subjectId: id,
  edition: Number(edition),
})

export function signedCopyRoutes(router: Routes, deps: Deps): void {
  const path = signedCopiesPath(':kind', ':id')
  const loadCopy = (ctx: Ctx) => loadSignedCopy(deps, deps.db, ctx.state.caller, readCopyAddress(ctx))
  const dateProblems = (signedOn: Day | undefined): Problem[] =>
    signedOn && signedOn > deps.clock.today() ? [buildFieldError('signedOn', 'original.problem.future')] : []
  const form = formGroup<SignedDocument>(router, deps, {
    messages: 'original',
    load: (ctx) => loadSignedCopies(deps, deps.db, ctx.state.caller, readCopyAddress(ctx)),
    above: ({href}, t) => [{label: t('original.document'), href}],
  })
  form('addCopy', {
    path,
    fields: {...copyFields, period: field.text(120, {optional: true})},
    adapt: adaptBalanceFields,
    async suggest({template, subjectId}, ctx) {
      const {period, periodTo = ''} = parseQueryParams(ctx)
      if (!isDay(periodTo)) return {period}
      const today = deps.clock.today()
      return {
        period,
        ...(await template?.readClosingBalance?.(deps.db, subjectId, periodTo < today ? periodTo : today)),
      }
    },
    page({name, subjectId, copies}, t) {
      const items = copies.map((copy) => ({
        text: signedCopyLabel(copy, t),
        href: `${signedCopiesPath(name, subjectId)}/${copy.edition}`,
      }))
      const title = t('original.form.correctCopy.title')
      return {callout: items.length > 0 ? {tone: 'info', title, text: null, items} : null}
    },
    check: ({letter, signedOn, scan, ...balance}) => [
      ...validateBalance(balance),
      ...dateProblems(signedOn),
      ...(letter === null && !scan ? [buildFieldError('scan', 'original.problem.emptyCopy')] : []),
    ],
    questions: (_, {letter, signedOn}) => listDuplicateRegistryNumberQuestions(deps.db, letter, signedOn),
    run: (tx, document, input, {ctx}) =>
      addSignedCopy(tx, deps, document, {...input, balance: readSentBalance(input, ctx)}),
  })
  form('correctCopy', {
    path: `${path}/:edition`,
    load: loadCopy,
    fields: {...copyFields, withdraw: field.checkbox(), reason: field.text(500)},
    adapt: adaptBalanceFields,
    values: (copy) => copy,
    version: ({version}) => version,
    check: (input) => [...dateProblems(input.signedOn), ...validateBalance(input)],
    questions: (copy, {letter, signedOn}) =>
      letter === copy.letter ? [] : listDuplicateRegistryNumberQuestions(deps.db, letter, signedOn),
    run(tx, copy, input, {version, ctx}) {
      // An empty field removes the signer's changes. A request without the field keeps them.
      const {signerChanges} = ctx.state.body.signerChanges === undefined ? copy : input
      return correctSignedCopy(tx, deps, copy, {...input, signerChanges, version, balance: readSentBalance(input, ctx)})
    },
  })
  router.get(`${path}/:edition/scan`, async (ctx) => sendScanFile(ctx, deps, orNotFound((await loadCopy(ctx)).fileId)))
}
