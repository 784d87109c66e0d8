export const roleOrderActName = 'role-ordered'
export const roleOrdersPath = '/role-orders'
