// The form for a signed paper: who signed, its date, its number and its scan.
import type {Deps} from '#core'
import {orNotFound, type Problem} from '#lib'
import {type Day, isDay} from '#thai'
import {type Ctx, field, formGroup, parseQueryParams, type Routes} from '#web'
import {buildFieldError} from '#web/fields'
import {recordedSignerId} from '../draft/signing.ts'
import {signedCopiesPath, signedOriginalPath} from '../paths.ts'
import {signedCopyLabel} from './copies.page.ts'
import {signedOriginalFields, signedPaperFieldOptions} from './original.fields.ts'
import {sendScanFile} from './original.page.ts'
import {listSignedCopies} from './original.store.ts'
import {listDuplicateRegistryNumberQuestions, listPrintedDateMismatchWarnings, readPrintedDate} from './original.ts'
import {signedDocumentPart} from './signed-document-part.ts'
import {recordSignedPaper} from './signed-paper.actions.ts'
import {
  findSigningDay,
  loadPaperSigning,
  loadSignedPaper,
  loadSignedPaperTitle,
  type SignedPaper,
} from './signed-paper.ts'

const fields = {
  letter: field.text(120, signedPaperFieldOptions.number),
  secondLetter: field.text(120, {optional: true, help: true}),
  signedOn: field.date({...signedPaperFieldOptions.date, optional: true}),
  ...signedOriginalFields,
  closingOn: field.date({optional: true, help: true}),
  closingCount: field.integer(0, 1_000_000, {optional: true}),
  closingAmount: field.money({zero: true}, {optional: true}),
  period: field.text(120, {optional: true}),
  removeScan: field.asRemovableField(field.checkbox()),
  withdraw: field.asRemovableField(field.checkbox()),
  reason: field.asRemovableField(field.text(500)),
}

const balanceNames = ['closingOn', 'closingCount', 'closingAmount'] as const

const problemIf = (condition: unknown, name: string, key: string): Problem[] =>
  condition ? [buildFieldError(name, key)] : []

const copiesPath = signedCopiesPath(':kind', ':id')

/** The form's addresses, by the name under which its title is translated. */
const paths = {
  record: signedOriginalPath(':kind', ':id', ':edition'),
  addCopy: copiesPath,
  correctCopy: `${copiesPath}/:edition`,
}

/** Asks about a new number of a pair's second letter that the first letter or another document has. */
async function listSecondNumberQuestions(
  {db}: Deps,
  paper: SignedPaper,
  {letter, secondLetter, signedOn}: {letter: string | null; secondLetter: string | null; signedOn: Day | null},
) {
  if (!secondLetter || secondLetter === paper.printedNumbers.secondLetter) return []
  if (secondLetter === letter) return [{key: 'original.question.duplicate', values: {letter}}]
  return listDuplicateRegistryNumberQuestions(db, secondLetter, signedOn, paper)
}

export function signedOriginalRoutes(router: Routes, deps: Deps): void {
  const load = ({state, params: {kind = '', id = '', edition}}: Ctx, isCopy: boolean) =>
    loadSignedPaper(deps, deps.db, state.caller, {
      kind,
      subjectId: id,
      edition: edition ? Number(edition) : null,
      isCopy,
    })
  const form = formGroup<SignedPaper>(router, deps, {
    messages: 'original',
    above: ({href}, t) => [{label: t('original.document'), href}],
  })
  const part = signedDocumentPart<SignedPaper>(deps, ({kind}) => kind, {
    day: findSigningDay,
    subjectId: ({subjectId}) => subjectId,
    signing: (paper) => loadPaperSigning(deps, deps.db, paper),
    recorded: ({row, signature}) => row && (signature ?? {name: null, lines: []}),
  })
  for (const [name, path] of Object.entries(paths))
    form(name, {
      path,
      load: (ctx) => load(ctx, name !== 'record'),
      fields,
      part,
      adapt: ({isCopy, row, original, takesNumber, document}) => ({
        ...(isCopy && {signedOn: field.date(signedPaperFieldOptions.date), removeScan: null}),
        ...(!takesNumber && {letter: null, signedOn: null}),
        ...(!(takesNumber && document.template?.hasSecondLetter) && {secondLetter: null}),
        ...(!(isCopy && document.template?.readClosingBalance) && {
          closingOn: null,
          closingCount: null,
          closingAmount: null,
        }),
        ...(row && {period: null}),
        ...(!(isCopy && row) && {withdraw: null}),
        ...(!original && {reason: null}),
      }),
      widgets: ({original, scanRefusal}) => ({
        ...(!original?.fileId && {removeScan: null}),
        ...(scanRefusal && original?.signerChanges ? {signerChanges: null} : {}),
      }),
      values: ({original, row, scanRefusal, printedNumbers}) =>
        row && {
          ...original,
          letter: original?.letter ?? printedNumbers.letter,
          secondLetter: printedNumbers.secondLetter,
          ...(scanRefusal ? {signerChanges: null} : {}),
          signedOn: original?.signedOn ?? readPrintedDate(row),
          signerId: recordedSignerId,
        },
      async suggest({row, document, subjectId}, ctx) {
        if (row) return null
        const {period, periodTo = ''} = parseQueryParams(ctx)
        if (!isDay(periodTo)) return {period}
        const today = deps.clock.today()
        const day = periodTo < today ? periodTo : today
        return {period, ...(await document.template?.readClosingBalance?.(deps.db, subjectId, day))}
      },
      version: ({row, original}) => (row ? (original?.version ?? 0) : undefined),
      async page(paper, t) {
        const {kind, subjectId, row} = paper
        const what = (await loadSignedPaperTitle(deps, paper)) || t('original.document')
        const about = row
          ? t('original.about.dated', {what, day: paper.original?.signedOn ?? readPrintedDate(row)})
          : t('original.about.undated', {what})
        const items = (row ? [] : await listSignedCopies(deps.db, kind, subjectId)).map((copy) => ({
          text: signedCopyLabel(copy, t),
          href: `${signedCopiesPath(kind, subjectId)}/${copy.edition}`,
        }))
        const title = t('original.form.correctCopy.title')
        return {
          lead: `${about} ${t(`original.form.${name}.lead`)}`,
          callout: items.length > 0 ? {tone: 'info', title, text: null, items} : null,
        }
      },
      check(input, {isCopy, original, checkText, printedNumbers}) {
        const {letter, secondLetter, signedOn, scan, signerChanges} = input
        const hasBalance = balanceNames.some((each) => (input[each] ?? null) !== null)
        return [
          ...(checkText?.(signerChanges ?? '') ?? []).map((message) => ({field: 'signerChanges', message})),
          ...balanceNames.flatMap((each) =>
            problemIf(hasBalance && input[each] === null, each, 'original.problem.partialBalance'),
          ),
          ...problemIf((letter || secondLetter) && signedOn === null, 'signedOn', 'form.required'),
          ...problemIf(secondLetter && !letter && !printedNumbers.letter, 'letter', 'form.required'),
          ...problemIf(signedOn && signedOn > deps.clock.today(), 'signedOn', 'original.problem.future'),
          ...problemIf(isCopy && !original && letter === null && !scan, 'scan', 'original.problem.emptyCopy'),
        ]
      },
      questions: async (paper, {letter, secondLetter, signedOn}) => [
        ...(await listSecondNumberQuestions(deps, paper, {letter, secondLetter, signedOn})),
        ...(letter === (paper.isCopy ? paper.original?.letter : paper.printedNumbers.letter)
          ? []
          : await listDuplicateRegistryNumberQuestions(deps.db, letter, signedOn, paper)),
        ...(paper.row && !paper.isCopy ? listPrintedDateMismatchWarnings(paper.row, signedOn) : []),
      ],
      run(tx, paper, {closingOn, closingCount, closingAmount, removeScan, ...input}, {version, ctx: {state}}) {
        // A request without the balance or the signer's changes keeps them. The latter field is missing if the user
        // could not read the text when opening the form, even if they can now.
        const {isCopy, original, scanRefusal} = paper
        const isLeftOut = (isCopy || scanRefusal === null) && state.body.signerChanges === undefined
        const signerChanges = input.signerChanges ?? (scanRefusal || isLeftOut ? original?.signerChanges : null)
        const balance = isCopy && 'closingOn' in state.body ? {closingOn, closingCount, closingAmount} : undefined
        const changes = {...input, signerChanges, balance, removeScan: removeScan ?? false, version}
        return recordSignedPaper(tx, deps, paper, changes)
      },
    })
  router.get(`${paths.correctCopy}/scan`, async (ctx) =>
    sendScanFile(ctx, deps, orNotFound((await load(ctx, true)).original?.fileId)),
  )
}
