import type {Client, TestResponse} from '../../app.ts'

/** Whether the response shows that the entry awaits verification by a second person instead of taking effect. */
export const isAwaitingVerification = ({status, location}: TestResponse): boolean =>
  status === 303 && /^\/recorded-later\/comparisons\/\w+$/.test(location ?? '')

/**
 * Confirms a paper-signed entry that awaits a second person's verification. `sent` is the response to the original
 * submission, and `second` is the verifying user's client.
 * @throws Error if no entry awaits verification, or the confirmation is rejected.
 */
export async function confirmAsSecondPerson(second: Client, sent: TestResponse): Promise<void> {
  if (!isAwaitingVerification(sent)) throw new Error(`nothing waits for a comparison: ${sent.status} ${sent.location}`)
  const {status} = await second.post(sent.location ?? '', {outcome: 'confirmed'})
  if (status !== 303) throw new Error(`the comparison was refused with ${status}`)
}
