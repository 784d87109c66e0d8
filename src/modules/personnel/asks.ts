// Lets an HR form answer an official's correction request. The form is prefilled with the requested values, and saving
// it answers the request.
import type {FormPlace} from '#web'

/**
 * The correction request that a form answers, with its requested values. `said` describes the request for the form's
 * introduction.
 */
export type Asks = {requestId: string; values: Record<string, string>; said: string}

/** Appends to a form's URL the ID of the correction request that saving the form will answer. */
export const answering = (path: string, requestId: string): string => `${path}?request=${requestId}`

export const asFor = <P extends Pick<FormPlace, 'lead' | 'action'>>(asks: Asks | null, place: P): P =>
  asks === null
    ? place
    : {...place, lead: `${asks.said} ${place.lead}`, action: answering(place.action, asks.requestId)}
