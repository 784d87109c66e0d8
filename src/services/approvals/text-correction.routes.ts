// Lets users fix mistakes in a text that was typed in from a signed paper document. The forms that edit a draft are
// registered a second time for this, under `<record>/correction`.
import {type Deps, type Reader, type Translate, translator} from '#core'
import {orNotFound} from '#lib'
import {assertNoPendingComparison, type DatedSignature, loadSignatureHandler} from '#services/signatures'
import {type Ctx, type Fields, type FormDeclaration, field, type formGroup} from '#web'
import {correctTranscribedText, requireSourcePaperEntry, type TextCorrection} from './text-correction.actions.ts'

/**
 * The field for the reason for a correction. It is not named `reason`, because some of the reused forms already have
 * such a field.
 */
const correctionReason = field.textarea(2000, {label: 'textCorrection.reason', rows: 2})

type Edit<R, F extends Fields> = Extract<FormDeclaration<R, F, unknown>, {run: unknown}>
type Load<R> = {load(ctx: Ctx): Promise<R>}
type CorrectionOverrides<R, F extends Fields> = Partial<Load<R>> & Pick<FormDeclaration<R, F, unknown>, 'adapt'>

/**
 * Returns the label of the document part that the requested URL corrects.
 * @throws Refusal not-found
 */
async function findPartLabel({modules}: Deps, db: Reader, entry: DatedSignature, {path}: Ctx, t: Translate) {
  const parts = await (await loadSignatureHandler(modules, entry.act)).parts?.(db, entry, t)
  return orNotFound(parts?.find(({href}) => href === path)).label
}

/**
 * Returns a version of `form` that registers each form twice. One copy edits a document's draft, and the other corrects
 * its text after signing. Options in `inCorrection` apply to the second copy only.
 */
export const withTextCorrection =
  <Base>(form: ReturnType<typeof formGroup<Base>>, deps: Deps, correction: TextCorrection) =>
  <R extends Base, F extends Fields = Record<never, never>>(
    name: string,
    draft: FormDeclaration<R, F, unknown> & Load<R> & {inCorrection?: NoInfer<CorrectionOverrides<R, F>>},
  ): void => {
    form<R, F>(name, draft)
    const edit = {...draft, ...draft.inCorrection} as unknown as Edit<R, Fields> & Load<R>
    const {path, postTo, requireOpen: _open, view: _view, model: _model, ...shared} = edit
    const recordPath = correction.path(':id')
    form<R & {entry: DatedSignature}, Fields>(name, {
      ...shared,
      path: String(path ?? postTo).replace(recordPath, `${recordPath}/correction`),
      async load(ctx: Ctx) {
        const id = String(ctx.params.id)
        await correction.records.require(deps.db, ctx.state.caller.ability, id, 'propose')
        return {entry: await requireSourcePaperEntry(deps.db, correction, id), ...(await edit.load(ctx))}
      },
      requireOpen: ({entry}, ctx) => assertNoPendingComparison(deps, ctx.state.caller, entry),
      fields: {...edit.fields, correctionReason},
      async page(record, t, ctx) {
        const part = await findPartLabel(deps, deps.db, record.entry, ctx, t)
        return {
          ...(await edit.page?.(record, t, ctx)),
          title: t('textCorrection.title'),
          lead: t('textCorrection.lead', {part}),
          verb: t('textCorrection.submit'),
        }
      },
      follows: async (db, {entry}, t) =>
        (await loadSignatureHandler(deps.modules, entry.act)).follows?.(db, entry, t) ?? [],
      run: async (tx, record, {correctionReason: reason, ...input}, submission) =>
        correctTranscribedText(tx, deps, correction, {
          id: record.entry.subjectId,
          part: await findPartLabel(deps, tx.db, record.entry, submission.ctx, translator('th')),
          reason: String(reason),
          edit: (editing) => edit.run(editing, record, input, submission),
        }),
      flash: 'textCorrection.said',
    })
  }
