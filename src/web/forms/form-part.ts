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

export function includeFormProposals<R, F extends Fields, Result>(form: FormDeclaration<R, F, Result>): typeof form {
  const {proposes} = form
  if (!proposes) return form
  return {
    ...form,
    values: async (record, ctx) => ({...(await form.values?.(record, ctx)), ...(await proposes.values(record, ctx))}),
    async widgets(record, t, ctx, state) {
      const widgets: WidgetOverrides<Fields> = {...(await form.widgets?.(record, t, ctx, state))}
      for (const [name, proposal] of Object.entries(await proposes.widgets(record, t, ctx)))
        if (widgets[name] !== null) widgets[name] = {...widgets[name], ...proposal}
      return widgets as WidgetOverrides<F>
    },
    check: async (input, record, ctx) => [
      ...((await form.check?.(input, record, ctx)) ?? []),
      ...(await proposes.check(input, record, ctx)),
    ],
  }
}
