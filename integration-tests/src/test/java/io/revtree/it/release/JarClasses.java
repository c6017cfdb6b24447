package io.revtree.it.release;

import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;

/** Loads classes from a jar, even if the class path has classes of the same names. */
final class JarClasses extends ClassLoader {

    private static final String SUFFIX = ".class";

    private final Map<String, byte[]> files;

    JarClasses(byte[] jar) {
        super(JarClasses.class.getClassLoader());
        this.files = Zip.read(jar);
    }

    /** Returns the names of the classes in the jar. */
    Set<String> names() {
        return files.keySet().stream()
                .filter(file -> file.endsWith(SUFFIX))
                .map(file -> file.substring(0, file.length() - SUFFIX.length()).replace('/', '.'))
                .collect(Collectors.toSet());
    }

    /** Returns whether a class is public or protected. Classes of the JDK are; any other one that is not there is not. */
    boolean isPublic(String name) {
        if (name.startsWith("java.")) {
            return true;
        }
        byte[] file = files.get(name.replace('.', '/') + SUFFIX);
        return file != null && (new ClassReader(file).getAccess() & (Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED)) != 0;
    }

    /** Returns whether the jar has a class that programs cannot name. */
    boolean hides(String name) {
        return files.containsKey(name.replace('.', '/') + SUFFIX) && !isPublic(name);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        byte[] file = files.get(name.replace('.', '/') + SUFFIX);
        if (file == null) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded == null ? defineClass(name, file, 0, file.length) : loaded;
        }
    }
}
