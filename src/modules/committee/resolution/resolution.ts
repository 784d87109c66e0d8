// What a meeting decided on an item, who dissented and why, and the tasks that follow.

export const resolutionSubject = 'Resolution'

const resolutionsPath = '/resolutions'
export const resolutionPath = (id: string): string => `${resolutionsPath}/${id}`
