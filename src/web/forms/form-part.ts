// A part that several forms share, such as the questions about a signed paper.
import type {Fields, WidgetOverrides} from './field-set.ts'
import type {FormDeclaration} from './form-declaration.ts'

export function includeFormPart<R, F extends Fields, Result>(form: FormDeclaration<R, F, Result>): typeof form {
  const {part} = form
  if (!part) return form
  return {
    ...form,
    widgets: async (record, ...rest) =>
      ({...(await part.widgets(record)), ...(await form.widgets?.(record, ...rest))}) as WidgetOverrides<F>,
    suggest: async (record, ctx) => ({...(await part.suggest(record)), ...(await form.suggest?.(record, ctx))}),
    check: async (input, record, ctx) => [
      ...((await form.check?.(input, record, ctx)) ?? []),
      ...(await part.check(input, record)),
    ],
    questions: async (record, input, ctx) => [
      ...((await form.questions?.(record, input, ctx)) ?? []),
      ...(await part.questions(record, input)),
    ],
  }
}
