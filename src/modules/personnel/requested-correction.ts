// Lets an HR form answer an official's correction request. The form is prefilled with the requested values, and saving
// it answers the request.
import type {FormPageOptions} from '#web'

/**
 * The correction request that a form answers, with its requested values. `said` describes the request for the form's
 * introduction.
 */
export type RequestedCorrection = {requestId: string; values: Record<string, string>; said: string}

/** Appends to a form's URL the ID of the correction request that saving the form will answer. */
export const withCorrectionRequestParam = (path: string, requestId: string): string => `${path}?request=${requestId}`

export const adaptFormToCorrectionRequest = <P extends Pick<FormPageOptions, 'lead' | 'action'>>(
  request: RequestedCorrection | null,
  place: P,
): P =>
  request === null
    ? place
    : {
        ...place,
        lead: `${request.said} ${place.lead}`,
        action: withCorrectionRequestParam(place.action, request.requestId),
      }
