import type {Answer, Client} from '../app.ts'

/** Whether a form was kept for a second person in place of taking effect. */
export const awaitsComparison = ({status, location}: Answer): boolean =>
  status === 303 && /^\/recorded-later\/comparisons\/\w+$/.test(location ?? '')

/** The second person confirms what a form left for him. @throws Error if nothing waits, or he is refused */
export async function compared(second: Client, sent: Answer): Promise<void> {
  if (!awaitsComparison(sent)) throw new Error(`nothing waits for a comparison: ${sent.status} ${sent.location}`)
  const {status} = await second.post(sent.location ?? '', {outcome: 'confirmed'})
  if (status !== 303) throw new Error(`the comparison was refused with ${status}`)
}
