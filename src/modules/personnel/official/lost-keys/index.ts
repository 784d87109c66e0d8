// Recovers from the permanent loss of the encryption key file. The personnel register is kept, and the unreadable
// national IDs are restored by importing a workbook.

export {switchToCurrentEncryptionKeys} from './lost-keys.actions.ts'
