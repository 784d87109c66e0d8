export const roleOrderOnPaperKey = 'role-ordered'
export const roleOrdersPath = '/role-orders'
