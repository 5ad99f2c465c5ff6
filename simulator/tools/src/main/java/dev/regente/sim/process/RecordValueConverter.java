package dev.regente.sim.process;

import dev.regente.election.kernel.NodeId;
import dev.regente.election.kernel.Value;
import dev.regente.election.kernel.ValueCodec;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Converts Java records to the JSON values that the simulator exchanges with external programs, and back. A record
 * becomes a JSON object with the record's simple name as its {@code $type} and one field per component. Components may
 * be numbers, strings, node ids, enums, {@link Value}s, arrays, collections, maps, optionals and other records. Only
 * the classes given to the constructor are ever instantiated. Thread-safe.
 */
public final class RecordValueConverter {
    private final Map<String, List<Class<?>>> known = new TreeMap<>();
    private final UnaryOperator<Object> interner;

    /** Creates a converter that can instantiate the records and enums among {@code classes}. */
    public RecordValueConverter(Collection<? extends Class<?>> classes) {
        this(classes, UnaryOperator.identity());
    }

    /** Creates a converter that replaces each node id and scalar that it reads by the equal object from {@code interner}. */
    public RecordValueConverter(Collection<? extends Class<?>> classes, UnaryOperator<Object> interner) {
        this.interner = interner;
        for (Class<?> type : classes) {
            if (type.isRecord() || type.isEnum()) {
                known.computeIfAbsent(type.getSimpleName(), name -> new ArrayList<>())
                        .add(type);
            }
        }
    }

    /**
     * Converts a Java object to a {@link Value}.
     *
     * @throws IllegalArgumentException if the object is or contains an object of an unsupported type
     */
    public static Value toValue(Object object) {
        if (object == null) {
            return JsonValues.NULL;
        } else if (object instanceof NodeId node) {
            return Value.of(node.number());
        } else if (object instanceof Double || object instanceof Float) {
            return JsonValues.of(((Number) object).doubleValue());
        } else if (object instanceof Long
                || object instanceof Integer
                || object instanceof Short
                || object instanceof Byte) {
            return Value.of(((Number) object).longValue());
        } else if (object instanceof Boolean flag) {
            return JsonValues.of(flag.booleanValue());
        } else if (object instanceof String || object instanceof Character) {
            return JsonValues.of(object.toString());
        } else if (object instanceof Enum<?> constant) {
            return Value.rec(constant.getDeclaringClass().getSimpleName()).with("name", JsonValues.of(constant.name()));
        } else if (object instanceof Value value) {
            return Value.of(ValueCodec.encode(value));
        }
        return compositeToValue(object);
    }

    private static Value compositeToValue(Object object) {
        List<Value> items = new ArrayList<>();
        if (object instanceof Optional<?> optional) {
            return toValue(optional.orElse(null));
        } else if (object instanceof Collection<?> all) {
            return Value.seq(all, RecordValueConverter::toValue);
        } else if (object instanceof Map<?, ?> map) {
            map.forEach((key, item) -> items.add(new Value.Seq(List.of(toValue(key), toValue(item)))));
            return JsonValues.createTaggedCollection("$map", items);
        } else if (object.getClass().isArray()) {
            for (int i = 0; i < Array.getLength(object); i++) {
                items.add(toValue(Array.get(object, i)));
            }
            return new Value.Seq(items);
        } else if (!object.getClass().isRecord()) {
            throw new IllegalArgumentException(
                    "a " + object.getClass().getSimpleName() + " cannot be sent: make it a record");
        }
        Map<String, Value> fields = new TreeMap<>();
        for (RecordComponent component : object.getClass().getRecordComponents()) {
            Method accessor = component.getAccessor();
            accessor.setAccessible(true);
            try {
                fields.put(component.getName(), toValue(accessor.invoke(object)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("cannot read " + component + ": " + e.getCause(), e);
            }
        }
        return new Value.Rec(object.getClass().getSimpleName(), fields);
    }

    /**
     * Converts a value to an object of the given {@code type}.
     *
     * @throws IllegalArgumentException if the value does not fit the type; the message says why
     */
    public <T> T fromValue(Value value, Class<T> type) {
        Object object = convertToJavaObject(value, type);
        if (!type.isInstance(object)) {
            throw new IllegalArgumentException(
                    KernelFailure.abbreviate(value + " is not a valid " + type.getSimpleName()));
        }
        return type.cast(object);
    }

    private Object convertToJavaObject(Value value, Type wanted) {
        Class<?> type = toRawClass(wanted);
        if (type == Optional.class) {
            return Optional.ofNullable(convertToJavaObject(value, getTypeArgument(wanted, 0)));
        } else if (value.equals(JsonValues.NULL) && !type.isPrimitive()) {
            return null;
        } else if (type == NodeId.class) {
            return interner.apply(NodeId.of(JsonValues.asInt(value)));
        } else if (value instanceof Value.Bytes bytes && Value.class.isAssignableFrom(type)) {
            return ValueCodec.decode(bytes);
        } else if (type.isEnum() && value instanceof Value.Text) {
            return findEnumConstant(type, value);
        } else if (type.isArray() || Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return convertContainer(JsonValues.asList(value), type, wanted);
        } else if (value instanceof Value.Rec rec) {
            return convertRecordOrEnum(rec, type);
        }
        return interner.apply(convertScalar(value, type));
    }

    private static Object convertScalar(Value value, Class<?> type) {
        if (type == long.class || type == Long.class) {
            return JsonValues.asLong(value);
        } else if (type == short.class || type == Short.class) {
            return (short) JsonValues.asInt(value);
        } else if (type == byte.class || type == Byte.class) {
            return (byte) JsonValues.asInt(value);
        } else if (type == double.class || type == Double.class) {
            return JsonValues.asDouble(value);
        } else if (type == float.class || type == Float.class) {
            return (float) JsonValues.asDouble(value);
        } else if (type == boolean.class || type == Boolean.class) {
            return JsonValues.asBoolean(value);
        } else if (type == char.class || type == Character.class) {
            return (JsonValues.asString(value) + " ").charAt(0);
        } else if (type == int.class || type == Integer.class || value instanceof Value.Num) {
            return JsonValues.asInt(value);
        }
        return JsonValues.asString(value);
    }

    private Object convertContainer(List<Value> items, Class<?> type, Type wanted) {
        if (type.isArray()) {
            Object array = Array.newInstance(type.getComponentType(), items.size());
            for (int i = 0; i < items.size(); i++) {
                Array.set(array, i, convertToJavaObject(items.get(i), type.getComponentType()));
            }
            return array;
        } else if (Map.class.isAssignableFrom(type)) {
            Map<Object, Object> map = SortedMap.class.isAssignableFrom(type) ? new TreeMap<>() : new LinkedHashMap<>();
            for (Value pair : items) {
                List<Value> both = JsonValues.asList(pair);
                map.put(
                        convertToJavaObject(both.get(0), getTypeArgument(wanted, 0)),
                        convertToJavaObject(both.get(1), getTypeArgument(wanted, 1)));
            }
            return map;
        }
        Collection<Object> all = SortedSet.class.isAssignableFrom(type)
                ? new TreeSet<>()
                : type.isAssignableFrom(ArrayList.class) ? new ArrayList<>() : new LinkedHashSet<>();
        items.forEach(item -> all.add(convertToJavaObject(item, getTypeArgument(wanted, 0))));
        return all;
    }

    private Object convertRecordOrEnum(Value.Rec rec, Class<?> wanted) {
        List<Class<?>> found = known.getOrDefault(rec.name(), List.of()).stream()
                .filter(wanted::isAssignableFrom)
                .toList();
        if (found.size() != 1) {
            throw new IllegalArgumentException(
                    KernelFailure.abbreviate("there is " + (found.isEmpty() ? "no" : "more than one") + " $type \""
                            + rec.name() + "\"; the known types are " + known.keySet()));
        }
        Class<?> type = found.get(0);
        if (type.isEnum()) {
            return findEnumConstant(type, rec.get("name"));
        }
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        Object[] arguments = new Object[components.length];
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            arguments[i] = convertToJavaObject(rec.get(components[i].getName()), components[i].getGenericType());
        }
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            throw new IllegalArgumentException(e.getCause().getMessage(), e);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call the record's canonical constructor", e);
        }
    }

    private static Object findEnumConstant(Class<?> type, Value name) {
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(JsonValues.asString(name))) {
                return constant;
            }
        }
        throw new IllegalArgumentException(KernelFailure.abbreviate(
                name + " is not one of the allowed values " + List.of(type.getEnumConstants())));
    }

    private static Class<?> toRawClass(Type type) {
        if (type instanceof WildcardType wildcard) {
            return toRawClass(wildcard.getUpperBounds()[0]);
        } else if (type instanceof ParameterizedType generic) {
            return (Class<?>) generic.getRawType();
        }
        return type instanceof Class<?> plain ? plain : Object.class;
    }

    private static Type getTypeArgument(Type type, int index) {
        return type instanceof ParameterizedType generic ? generic.getActualTypeArguments()[index] : Object.class;
    }
}
