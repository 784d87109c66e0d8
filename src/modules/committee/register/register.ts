// ทะเบียนมติ: resolutions, found by their words, and the tasks that follow from them.
import {z} from 'zod'
import {requiredText, thaiDate} from '#web/fields'

export const resolutionsPath = '/resolutions'
export const tasksPath = `${resolutionsPath}/tasks`
export const taskPath = (id: string): string => `${tasksPath}/${id}`
/** Where the draft of an order is given the resolution that it cites. */
export const citationPath = (orderId: string): string => `${resolutionsPath}/citations/${orderId}`

export const doneForm = z.object({
  doneOn: thaiDate(),
  outcome: requiredText(8000),
  version: z.coerce.number().int().catch(0),
})
export type DoneInput = z.output<typeof doneForm>
