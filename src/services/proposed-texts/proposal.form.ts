// Shows proposed texts in the form that edits them, each with its difference if the source has changed.
import type {Deps, Translate} from '#core'
import {createObjectCache} from '#lib'
import type {Lang} from '#thai'
import type {Ctx, FormProposals} from '#web'
import {type Difference, findDifference, isBasis, type ProposedValue, toBasis} from './basis.ts'
import type {ProposalAnswer, ProposalAnswers, ProposedTexts} from './proposed-texts.ts'

const choices = ['take', 'apply', 'keep'] as const

function readAnswer({state: {body}}: Ctx, field: string): ProposalAnswer {
  const shownBasis = body[`basis:${field}`]
  const choice = choices.find((each) => each === body[`difference:${field}`])
  return {...(isBasis(shownBasis) && {shownBasis}), ...(choice && {choice})}
}

/** Reads the answers that a form sent for its proposed texts. `prefix` is that of `createFormProposals`. */
export const readProposalAnswers = (ctx: Ctx, prefix = ''): ProposalAnswers =>
  Object.fromEntries(
    Object.keys(ctx.state.body)
      .filter((name) => name.startsWith('basis:'))
      .map((name) => name.slice('basis:'.length))
      .map((field) => [prefix + field, readAnswer(ctx, field)]),
  )

export function describeDifference(
  {format}: Pick<ProposedTexts, 'format'>,
  part: string,
  {added, removed, rewordedCount, own}: Difference,
  t: Translate,
  lang: Lang,
): string[] {
  const toText = (line: string) => ({text: format?.(part, line, lang) ?? line})
  return [
    ...added.map((line) => t('proposedText.added', toText(line))),
    ...removed.map((line) => t('proposedText.removed', toText(line))),
    ...(rewordedCount > 0
      ? [t('proposedText.reworded', {count: rewordedCount}), ...own.map((line) => t('proposedText.own', toText(line)))]
      : []),
  ]
}

type Options<R, Row> = {
  /** Returns the row that holds the texts, if it is not the form's record. */
  rowOf?(record: R): Row
  /** For a form that edits only some parts: what precedes a field's name in the name of its part. */
  prefix?(record: R): string
  /** Returns the name of a part's field, if it is in a repeated row. */
  fieldOf?(name: string): string
}

/** Builds the `proposes` of a form. Each part appears in the field of its name. */
export function createFormProposals<Row extends object, R extends object = Row>(
  deps: Deps,
  texts: ProposedTexts<Row>,
  {rowOf = (record) => record as unknown as Row, prefix = () => '', fieldOf = (name) => name}: Options<R, Row> = {},
): FormProposals<R> {
  const read = async (record: R) =>
    (await texts.read(deps, deps.db, rowOf(record)))
      .filter(({part}) => part.startsWith(prefix(record)))
      .map((text) => ({...text, field: fieldOf(text.part.slice(prefix(record).length))}))
  const cache = createObjectCache<Ctx, ReturnType<typeof read>>(1)
  const load = (record: R, ctx: Ctx) => cache(ctx, '', () => read(record))
  return {
    values: async (record, ctx) =>
      Object.fromEntries((await load(record, ctx)).map(({field, value}) => [field, value])),
    async widgets(record, t, ctx) {
      const widgets = (await load(record, ctx)).map(({field, part, proposal, basis, difference, value}) => {
        const {shownBasis = toBasis(proposal), choice} = readAnswer(ctx, field)
        // A reworded line cannot be told from an added one, so it would stay beside the line that replaces it.
        const canApply =
          difference?.rewordedCount === 0 &&
          basis !== null &&
          typeof value === 'string' &&
          /\n/.test(value) &&
          /\n/.test(`${proposal}`)
        const offered = choices.filter((each) => each !== 'apply' || canApply)
        const note = proposal === null && texts.notesWithoutProposal?.[part]
        const shown = difference && {
          notes: note ? [t(note)] : describeDifference(texts, part, difference, t, ctx.state.lang),
          choices: offered.map((value) => ({
            value,
            label: t(`proposedText.choice.${value}`),
            selected: value === choice,
          })),
        }
        return [field, {proposal: {basis: shownBasis, difference: shown}}]
      })
      return Object.fromEntries(widgets)
    },
    check: async (input, record, ctx) =>
      (await load(record, ctx)).flatMap(({field, proposal, basis, difference}) => {
        const {shownBasis, choice} = readAnswer(ctx, field)
        // The input has no property for a field of a repeated row.
        const typed = ((field in input ? input[field] : ctx.state.body[field]) ?? null) as ProposedValue
        const isTaken = toBasis(typed) === toBasis(proposal)
        if (choice === 'apply' && !isTaken && findDifference(typed, basis ?? '', proposal).rewordedCount > 0)
          return [{field, message: {key: 'proposedText.cannotApply'}}]
        const isUnanswered = difference && shownBasis !== undefined && !choice && !isTaken
        return isUnanswered ? [{field, message: {key: 'proposedText.choose'}}] : []
      }),
  }
}
