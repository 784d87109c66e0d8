// Downscales a photo before upload. The browser can decode a phone camera's formats, and corrects the orientation.
const longestSide = 600

async function madeSmall(file) {
  const picture = await createImageBitmap(file)
  const scale = Math.min(1, longestSide / Math.max(picture.width, picture.height))
  const [width, height] = [picture.width, picture.height].map((side) => Math.max(1, Math.round(side * scale)))
  const canvas = Object.assign(document.createElement('canvas'), {width, height})
  const context = Object.assign(canvas.getContext('2d'), {fillStyle: '#fff', imageSmoothingQuality: 'high'})
  // A white background is drawn first, because JPEG would turn transparent areas black.
  context.fillRect(0, 0, width, height)
  context.drawImage(picture, 0, 0, width, height)
  const blob = await new Promise((resolve) => canvas.toBlob(resolve, 'image/jpeg', 0.85))
  return {canvas, small: new File([blob], 'photo.jpg', {type: blob.type})}
}

const made = new WeakSet()

document.addEventListener('change', async ({target: input}) => {
  if (input.name !== 'photo' || made.has(input.files[0])) return
  const {form} = input
  form.querySelector('canvas')?.remove()
  const button = form.querySelector('[type="submit"]')
  button.disabled = true
  // what the browser cannot read is sent as it is, and the server says what is wrong with it
  const {canvas, small} = await madeSmall(input.files[0]).catch(() => ({}))
  button.disabled = false
  if (!small) return
  made.add(small)
  const chosen = new DataTransfer()
  chosen.items.add(small)
  input.files = chosen.files
  input.after(Object.assign(canvas, {className: 'portrait-chosen', ariaHidden: 'true'}))
  // Triggers the file size check again for the smaller file.
  input.dispatchEvent(new Event('change', {bubbles: true}))
})
