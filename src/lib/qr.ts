import encodeQR from 'qr'

/**
 * A QR code as a picture within the page, with a quiet border of two squares. Six dots per square are sharp on paper; a
 * page with hundreds of codes takes fewer.
 */
export const qrPicture = (text: string, scale = 6): string =>
  `data:image/gif;base64,${Buffer.from(encodeQR(text, 'gif', {border: 2, scale})).toString('base64')}`
