// Lets a form of HR answer an official's request: the form is filled in with his values, and saving it answers him.
import type {FormPlace} from '#web'

/** `said` is his request in words, with an introduction. */
export type Asks = {requestId: string; values: Record<string, string>; said: string}

/** The address of a form, with the request that it answers when it is saved. */
export const answering = (path: string, requestId: string): string => `${path}?request=${requestId}`

export const asFor = <P extends Pick<FormPlace, 'lead' | 'action'>>(asks: Asks | null, place: P): P =>
  asks === null
    ? place
    : {...place, lead: `${asks.said} ${place.lead}`, action: answering(place.action, asks.requestId)}
