// ทะเบียนมติ: resolutions, found by their words, and the tasks that follow from them.
import {z} from 'zod'
import {requiredText, thaiDate} from '#web/fields'

export const resolutionsAddress = '/resolutions'
export const tasksAddress = `${resolutionsAddress}/tasks`
export const taskAddress = (id: string): string => `${tasksAddress}/${id}`
/** Where the draft of an order is given the resolution that it cites. */
export const citationAddress = (orderId: string): string => `${resolutionsAddress}/citations/${orderId}`

export const doneForm = z.object({
  doneOn: thaiDate(),
  outcome: requiredText(8000),
  version: z.coerce.number().int().catch(0),
})
export type DoneInput = z.output<typeof doneForm>
