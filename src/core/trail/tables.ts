import type {Event} from './event.ts'

declare module '../db/database.ts' {
  interface Database {
    event: EventTable & {mac: string | null}
    eventPayload: {eventId: string; salt: string; body: string}
    submission: {id: string; accountId: string | null; at: string; location: string | null}
  }
}

export type EventTable = Event & {
  address: string | null
  requestId: string | null
  payloadHash: string | null
}
