export const orderedAct = 'role-ordered'
export const orderedPath = '/role-orders'
