// The paths of the resolution register (ทะเบียนมติ): searchable resolutions, and the tasks that follow from them.

export const resolutionsPath = '/resolutions'
export const tasksPath = `${resolutionsPath}/tasks`
export const taskPath = (id: string): string => `${tasksPath}/${id}`
export const sharedCorrectionPath = (id: string): string => `${taskPath(id)}/correction/all`
/** The path of the form that chooses which resolution a draft order cites. */
export const citationPath = (orderId: string): string => `${resolutionsPath}/citations/${orderId}`
