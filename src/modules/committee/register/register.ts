// ทะเบียนมติ: resolutions, found by their words, and the tasks that follow from them.

export const resolutionsPath = '/resolutions'
export const tasksPath = `${resolutionsPath}/tasks`
export const taskPath = (id: string): string => `${tasksPath}/${id}`
export const sharedCorrectionPath = (id: string): string => `${taskPath(id)}/correction/all`
/** Where the draft of an order is given the resolution that it cites. */
export const citationPath = (orderId: string): string => `${resolutionsPath}/citations/${orderId}`
