// Public pages where somebody without an account sends a complaint or report and follows it with a receipt code.

export {receivedNow} from './office-hours.ts'
export {portalRoutes} from './portal.routes.ts'
export {
  addingForm,
  asSender,
  type Following,
  fileFields,
  type Sender,
  type Sent,
  secretFiles,
} from './portal.ts'
export {isReceiptCode, newReceiptCode, randomCode, receiptHash} from './receipt-code.ts'
