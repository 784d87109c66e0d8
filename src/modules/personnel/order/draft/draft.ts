// The heading of an order, and what the paper of another office says.
import {z} from 'zod'
import {paperYears, readPaperNumber} from '#services/registers'
import {
  answer,
  choice,
  flag,
  optionalChoice,
  optionalText,
  optionalWholeNumber,
  problemAt,
  requiredText,
  thaiDate,
  withCrossChecks,
} from '#web/fields'
import {type OrderKind, type OrderOrigin, orderKinds, orderPowers, undoes, version} from '../order.ts'

const head = {
  subject: requiredText(200),
  effectiveOn: thaiDate(),
  cites: optionalText(2000),
  delegationCited: answer().optional(),
  correctsOrderId: optionalText(26),
  secret: flag(),
}

const correctsSomething = ({kind, correctsOrderId}: {kind?: OrderKind; correctsOrderId?: string | null}) =>
  kind && undoes(kind) && correctsOrderId === null ? [problemAt('correctsOrderId', 'form.choiceRequired')] : []

export const newOrder = withCrossChecks(z.object({kind: choice(orderKinds), ...head}), correctsSomething)
export type NewOrder = z.output<typeof newOrder>

const paper = {
  issuer: requiredText(200),
  orderedBy: optionalChoice(orderPowers).optional(),
  number: requiredText(40).transform(readPaperNumber),
  numberYear: optionalWholeNumber(paperYears.from, paperYears.to),
  orderedOn: thaiDate(),
  signedByName: requiredText(200),
  signedByPost: requiredText(200),
}

type Numbered = {number: ReturnType<typeof readPaperNumber>; numberYear: number | null}

/** The year may be typed with the number, in its own field, or in both alike. */
function yearProblems({number, numberYear}: Partial<Numbered>) {
  if (number?.year && numberYear && number.year !== numberYear)
    return [problemAt('number', 'order.problem.otherYear', {typed: number.year, year: numberYear})]
  return numberYear === null && !number?.year ? [problemAt('numberYear', 'form.required')] : []
}

const withYear = <Given extends Numbered>({number: {number, year}, numberYear, ...rest}: Given) => ({
  ...rest,
  number,
  numberYear: numberYear ?? year ?? 0,
})

/** An order of another office, as written on its paper. */
export const recordedOrder = withCrossChecks(z.object({kind: choice(orderKinds), ...head, ...paper}), (input) => [
  ...correctsSomething(input),
  ...yearProblems(input),
]).transform(withYear)
export type RecordedOrder = z.output<typeof recordedOrder>

/** The form for the heading of a draft. For a recorded order it includes what its paper says. */
export const headingOf = (kind: OrderKind, origin: OrderOrigin): z.ZodType<OrderHeading> =>
  origin === 'own'
    ? withCrossChecks(z.object({...head, version}), (input) => correctsSomething({kind, ...input}))
    : withCrossChecks(z.object({...head, ...paper, version}), (input) => [
        ...correctsSomething({kind, ...input}),
        ...yearProblems(input),
      ]).transform(withYear)
export type OrderHeading = Omit<NewOrder & Partial<RecordedOrder>, 'kind'> & {version: number}

export const orderDiscard = z.object({version, reason: requiredText(2000)})
export type OrderDiscard = z.output<typeof orderDiscard>
