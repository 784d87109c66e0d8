// Form fields for an order's heading, and for the details of an order recorded from another office's paper.
import {z} from 'zod'
import {documentYearRange, parseDocumentNumber} from '#services/registers'
import {field, type Input} from '#web'
import {buildFieldError, requiredText} from '#web/fields'
import {omitFormFields} from '../../fields.ts'
import {orderFactFields, toYesNoFormValue} from '../facts/facts.fields.ts'
import {orderSignatureFields} from '../order.fields.ts'
import {formatOrderNumber, type OrderKind, orderKinds, undoesAnotherOrder} from '../order.ts'
import type {OrderTable} from '../tables.ts'

export const orderKindField = field.select(orderKinds, 'order.kind', {label: 'order.kindTitle'})

export const orderHeadingFields = {
  subject: field.text(200, {label: 'order.subject', help: 'order.subjectHelp'}),
  effectiveOn: field.plannedDay({label: 'order.effectiveOn', help: 'order.effectiveOnHelp'}),
  preamble: field.textarea(2000, {label: 'order.preamble', help: 'order.preambleHelp', optional: true, rows: 2}),
  cites: field.textarea(2000, {label: 'order.cites', help: 'order.citesHelp', optional: true}),
  delegationCited: orderFactFields.delegationCited,
  correctsOrderId: field.reference({
    label: 'order.correctsOrderId',
    help: 'order.correctsHelp',
    optional: true,
    shownIf: {field: 'kind', is: orderKinds.filter(undoesAnotherOrder)},
  }),
  secret: field.checkbox({label: 'order.secret', optional: true}),
}

/** The subject of the province's own new order, which takes a proposal if it is left blank. */
export const proposedSubjectField = field.text(200, {
  label: 'order.subject',
  help: 'order.proposed.subject',
  optional: true,
})

/** The pages send `yes`, so that a correction starts as a copy of the original. Without it, a correction starts empty. */
export const copyOriginalField = field.hidden(z.unknown().transform((value) => value === 'yes' || value === true))

export const recordedOrderFields = {
  issuer: field.text(200, {label: 'order.issuer', help: 'order.issuerHelp'}),
  orderedBy: orderFactFields.orderedBy,
  number: field.withSchema(
    field.text(40, {label: 'order.number', help: 'order.numberHelp', width: 'medium'}),
    requiredText(40).transform(parseDocumentNumber),
  ),
  numberYear: field.integer(documentYearRange.from, documentYearRange.to, {
    label: 'order.numberYear',
    neededWhen: 'order.numberYearNeeded',
    optional: true,
  }),
  ...orderSignatureFields,
}

type Head = Input<typeof orderHeadingFields>
type Paper = Input<typeof recordedOrderFields>

export type NewOrder = Omit<Head, 'delegationCited' | 'preamble'> & {
  copyOriginal?: boolean
  preamble?: string | null
  kind: OrderKind
  delegationCited?: boolean | null
} & Partial<Pick<OrderTable, 'resolutionId' | 'resolutionCited'>>

/** An order of another office, as written on its paper. */
export type RecordedOrder = NewOrder & ReturnType<typeof toRecordedOrderColumns>

export type OrderHeading = Omit<NewOrder & Partial<RecordedOrder>, 'kind'> & {version: number}

export const validateCorrectedOrderChoice = ({
  kind,
  correctsOrderId,
}: {
  kind?: OrderKind
  correctsOrderId?: string | null
}) =>
  kind && undoesAnotherOrder(kind) && correctsOrderId === null
    ? [buildFieldError('correctsOrderId', 'form.choiceRequired')]
    : []

/**
 * Validates the year of an order number, which may be entered with the number, in its own field, or identically in
 * both.
 */
export function validateOrderNumberYear({number, numberYear}: Partial<Paper>) {
  if (number?.year && numberYear && number.year !== numberYear)
    return [buildFieldError('number', 'order.problem.otherYear', {typed: number.year, year: numberYear})]
  return numberYear === null && !number?.year ? [buildFieldError('numberYear', 'form.required')] : []
}

/** Picks from the form's input the values for a personnel order's heading, such as its subject and effective date. */
export const pickOrderHeadingValues = ({
  subject,
  effectiveOn,
  preamble,
  cites,
  delegationCited,
  correctsOrderId,
  secret,
}: Head): Head => ({
  subject,
  effectiveOn,
  preamble,
  cites,
  delegationCited,
  correctsOrderId,
  secret,
})

export const toRecordedOrderColumns = ({
  issuer,
  orderedBy,
  number,
  numberYear,
  orderedOn,
  signedByName,
  signedByPost,
}: Paper) => ({
  issuer,
  ...(orderedBy !== undefined && {orderedBy}),
  orderedOn,
  signedByName,
  signedByPost,
  number: number.number,
  numberYear: numberYear ?? number.year ?? 0,
})

/**
 * The fields for editing an order's heading. The order type cannot be edited, because the order's entries depend on it.
 * `recordedOrderFields` apply only to orders that were issued on paper and entered into Mukda afterwards.
 */
export const orderHeadingEditFields = {...recordedOrderFields, ...orderHeadingFields}

export const omitPaperFieldsIfDraftedInMukda = ({origin}: OrderTable): object =>
  origin === 'own' ? omitFormFields(recordedOrderFields) : {}

export const toOrderHeading = ({origin}: OrderTable, input: Head & Paper) => ({
  ...pickOrderHeadingValues(input),
  ...(origin === 'recorded' && toRecordedOrderColumns(input)),
})

export const toOrderHeadingFormValues = (order: OrderTable) => ({
  ...order,
  delegationCited: toYesNoFormValue(order.delegationCited),
  // Append the year if the number itself contains a slash, so that the part after that slash is not mistaken for the
  // year.
  number: order.number?.includes('/') ? formatOrderNumber(order) : order.number,
})
