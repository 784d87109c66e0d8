import type {Answer, Client} from '../app.ts'

/** Whether the response shows that the entry awaits verification by a second person instead of taking effect. */
export const awaitsComparison = ({status, location}: Answer): boolean =>
  status === 303 && /^\/recorded-later\/comparisons\/\w+$/.test(location ?? '')

/**
 * Confirms, as the second person, the entry that the response `sent` left for verification.
 * @throws Error if no entry awaits verification, or the confirmation is rejected.
 */
export async function compared(second: Client, sent: Answer): Promise<void> {
  if (!awaitsComparison(sent)) throw new Error(`nothing waits for a comparison: ${sent.status} ${sent.location}`)
  const {status} = await second.post(sent.location ?? '', {outcome: 'confirmed'})
  if (status !== 303) throw new Error(`the comparison was refused with ${status}`)
}
